extension Unicode.Scalar {
  /// Whether this is a letter or a digit of any script, or an accent that follows its letter.
  package var isPartOfWord: Bool {
    properties.isAlphabetic
      || [.decimalNumber, .nonspacingMark, .spacingMark].contains(properties.generalCategory)
  }
}
