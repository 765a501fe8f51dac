import ModelChecking
import Outcomes
import Registration
import Reporting
import Scenarios

extension ListCommand {
  func showModels(_ console: any Console) {
    if models.isEmpty { return }
    console.writeLine("Models, for 'nocturne check NAME':")
    for model in models {
      console.writeWrapped("\(model.name): \(model.about)", indent: 2)
      if model.engine == .tla {
        showModule(model, console)
        continue
      }
      for bound in model.bounds {
        let range = "\(bound.range.lowerBound) to \(bound.range.upperBound)"
        console.writeWrapped(
          "bound \(bound.name): \(bound.about), \(range), default \(bound.defaultValue)", indent: 4)
      }
      for variant in model.variants {
        let violates =
          variant.violates.isEmpty ? "" : " (violates \(variant.violates.joined(separator: ", ")))"
        console.writeWrapped("variant \(variant.name): \(variant.about)\(violates)", indent: 4)
      }
      for property in model.properties {
        console.writeWrapped("\(property.name): \(property.about)", indent: 4)
      }
      if !model.reductions.isEmpty {
        console.writeWrapped("reductions: \(model.reductions.joined(separator: ", "))", indent: 4)
      }
    }
  }

  /// A short form, because the module itself explains its variants, constants and properties.
  private func showModule(_ model: ModelEntry, _ console: any Console) {
    let variants = model.variants.map {
      $0.name + ($0.violates.isEmpty ? "" : " (violates \($0.violates.joined(separator: ", ")))")
    }
    let rows = [
      ("bounds", model.bounds.map { "\($0.name)=\($0.defaultValue)" }), ("variants", variants),
      ("properties", model.properties.map(\.name)),
    ]
    for (title, items) in rows where !items.isEmpty {
      console.writeWrapped("\(title): \(items.joined(separator: ", "))", indent: 4)
    }
  }
}

extension JSONWriter {
  /// Writes an array with one object for each item.
  mutating func writeObjectArray<StepOrEnding>(
    _ key: String, of items: [StepOrEnding], _ fields: (inout JSONWriter, StepOrEnding) -> Void
  ) {
    writeArray(key) { json in
      for item in items { json.writeObject { fields(&$0, item) } }
    }
  }

  /// Writes a model's fields for `list --json`.
  mutating func writeFields(of model: ModelEntry) {
    writeField("name", model.name)
    writeField("about", model.about)
    writeField("engine", model.engine.rawValue)
    writeField("network", model.network)
    writeObjectArray("bounds", of: model.bounds) { json, bound in
      json.writeField("name", bound.name)
      json.writeField("about", bound.about)
      json.writeField("from", bound.range.lowerBound)
      json.writeField("to", bound.range.upperBound)
      json.writeField("default", bound.defaultValue)
    }
    writeObjectArray("variants", of: model.variants) { json, variant in
      json.writeField("name", variant.name)
      json.writeField("about", variant.about)
      json.writeArray("violates", of: variant.violates)
    }
    writeObjectArray("properties", of: model.properties) { json, property in
      json.writeField("name", property.name)
      json.writeField("kind", "\(property.kind)")
      json.writeField("formula", property.formula)
      json.writeField("about", property.about)
    }
    writeArray("reductions", of: model.reductions)
  }
}
