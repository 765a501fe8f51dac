import NocturneOutcomes

extension ModelCheckResult {
  /// The parameters that the scenario sets, and the stake.
  var givenValues: [(name: String, value: String)] {
    let weights: String = stake.map { "\($0)" }.joined(separator: ", ")
    return parameters + (stake.isEmpty ? [] : [("stake", "[\(weights)]")])
  }

  /// The steps that a limit has kept from the search, in the words of a report.
  func text(of limit: Limit) -> String {
    guard limit.field == "check.timers", bounds.contains(where: { $0 == ("timers", 0) }) else {
      return limit.withheld.reworded
    }
    let periods: [String] =
      (prefix == nil ? [] : [" after the prefix"])
      + (withheld.contains { $0.field == "check.heals" } ? [" before GST"] : [])
    return "no timer fired" + periods.joined(separator: " and")
  }
}

extension [ModelCheckResult] {
  /// The parameters and the stake, each with all values that the cases give it.
  var givenValuesText: String {
    flatMap(\.givenValues).map(\.name).withoutDuplicates.map { name in
      let values: [String] = map { $0.givenValues.first { $0.name == name }?.value ?? "default" }
      return "\(name)=" + values.withoutDuplicates.joined(separator: " or ")
    }.joined(separator: ", ")
  }

  /// The words after "a proof", which name each fault that is allowed and was not tried.
  var proofScope: String {
    if allSatisfy({ $0.engine == .orders }) {
      return
        "for every order of these events, at their earliest times, without dead or Byzantine clients"
    }
    func without(_ faults: [String]) -> String {
      let others: String = faults.dropLast().joined(separator: ", ")
      return "without " + others + (others.isEmpty ? "" : " or ") + (faults.last ?? "")
    }
    let ofAll: [String] = map(\.faultScope).untried
    let ofSome: [String] = filter { $0.engine != .orders }.flatMap(\.faultScope.untried)
      .withoutDuplicates.filter { !ofAll.contains($0) }
    let clauses: [String] =
      (ofAll.isEmpty ? [] : [without(ofAll) + ","])
      + (ofSome.isEmpty
        ? [] : [(ofAll.isEmpty ? "partly " : "and partly ") + without(ofSome) + ","])
    return (clauses + ["for every run within the bounds below"]).joined(separator: " ")
  }
}
