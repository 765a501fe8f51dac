import ModelChecking
import Registration
import Reporting

extension Listing {
  func showModels(_ console: any Console) {
    console.writeLine("Models, for 'nocturne check NAME':")
    func show(_ text: String, indent: Int) {
      for (index, line) in HelpText.wrapped(text, width: console.width - indent - 2).enumerated() {
        let spaces = String(repeating: " ", count: indent + (index == 0 ? 0 : 2))
        console.writeLine(spaces + line)
      }
    }
    for model in models {
      show("\(model.name): \(model.about)", indent: 2)
      for bound in model.bounds {
        let range = "\(bound.range.lowerBound) to \(bound.range.upperBound)"
        show(
          "bound \(bound.name): \(bound.about), \(range), usually \(bound.defaultValue)", indent: 4)
      }
      for variant in model.variants {
        let violates =
          variant.violates.isEmpty ? "" : " (violates \(variant.violates.joined(separator: ", ")))"
        show("variant \(variant.name): \(variant.about)\(violates)", indent: 4)
      }
      for property in model.properties { show("\(property.name): \(property.about)", indent: 4) }
      if !model.reductions.isEmpty {
        show("reductions: \(model.reductions.joined(separator: ", "))", indent: 4)
      }
    }
  }
}

extension JSONWriter {
  /// Writes a model's fields for `list --json`.
  mutating func writeFields(of model: ModelEntry) {
    field("name", model.name)
    field("about", model.about)
    field("network", model.network)
    array("bounds") { json in
      for bound in model.bounds {
        json.object { json in
          json.field("name", bound.name)
          json.field("about", bound.about)
          json.field("from", bound.range.lowerBound)
          json.field("to", bound.range.upperBound)
          json.field("default", bound.defaultValue)
        }
      }
    }
    array("variants") { json in
      for variant in model.variants {
        json.object { json in
          json.field("name", variant.name)
          json.field("about", variant.about)
          json.array("violates", of: variant.violates)
        }
      }
    }
    array("properties") { json in
      for property in model.properties {
        json.object { json in
          json.field("name", property.name)
          json.field("kind", "\(property.kind)")
          json.field("formula", property.formula)
          json.field("about", property.about)
        }
      }
    }
    array("reductions", of: model.reductions)
  }
}
