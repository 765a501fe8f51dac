extension Text {
  /// The names of some cases if they fit in `columns`, and else their number.
  static func cases(_ names: [String], within columns: Int) -> String {
    let list = names.joined(separator: " and ")
    return names.count == 1
      ? "case \(list)"
      : names.count == 2 && list.count <= columns ? "cases \(list)" : "\(names.count) cases"
  }

  /// The end of a pass in some of whose cases nothing has demanded progress; empty for none.
  static func onlySafety(in cases: [String], of total: Int) -> String {
    if cases.isEmpty { return "" }
    let place = " in \(cases.count == 1 ? "case" : "cases") \(list(cases, within: 30))"
    return "; only safety was checked" + (cases.count < total ? place : "")
  }
}
