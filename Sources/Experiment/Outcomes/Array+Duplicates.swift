extension Array where Element: Equatable {
  /// The first occurrence of each element, in order.
  package var withoutDuplicates: Self { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
