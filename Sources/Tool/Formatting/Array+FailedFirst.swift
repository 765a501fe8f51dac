extension Array {
  /// The elements that miss their expectations, and then the others.
  package func failedFirst(isMet: (Element) -> Bool) -> Self {
    filter { !isMet($0) } + filter(isMet)
  }
}
