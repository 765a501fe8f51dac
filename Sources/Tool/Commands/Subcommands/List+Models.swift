import NocturneModelChecking
import NocturneOutcomes
import NocturneRegistration
import NocturneReporting
import NocturneScenarios

extension ModelEntry {
  /// The model's entry in `list`.
  @Blocks var blocks: [Block] {
    Block.paragraph("\(name): \(about)")
    Block.indented { details.map { Block.paragraph($0) } }
  }

  private var details: [String] {
    var lines = bounds.map {
      "bound \($0.name): \($0.about), \($0.range.lowerBound) to \($0.range.upperBound), default \($0.defaultValue)"
    }
    lines += variants.map { "variant \($0.name): \($0.about)\($0.violationNote)" }
    lines += properties.map { "\($0.name): \($0.about)" }
    return lines + (reductions.isEmpty ? [] : ["reductions: " + reductions.joined(separator: ", ")])
  }

  /// The model's entry in `list --json`.
  var json: JSONObject {
    let bounds = bounds.jsonObjects {
      [
        "name": $0.name, "about": $0.about, "from": $0.range.lowerBound, "to": $0.range.upperBound,
        "default": $0.defaultValue,
      ]
    }
    let properties = properties.jsonObjects {
      ["name": $0.name, "kind": "\($0.kind)", "formula": $0.formula, "about": $0.about]
    }
    return [
      "name": name, "about": about, "engine": engine.rawValue, "network": network, "bounds": bounds,
      "variants": variants.jsonObjects {
        ["name": $0.name, "about": $0.about, "violates": $0.violates]
      },
      "properties": properties, "reductions": reductions,
    ]
  }
}

extension ModelVariant {
  fileprivate var violationNote: String {
    violates.isEmpty ? "" : " (violates \(violates.joined(separator: ", ")))"
  }
}
