import ModelChecking
import Registration
import Reporting

extension Listing {
  func showModels(_ console: any Console) {
    console.writeLine("Models, for 'nocturne check NAME':")
    for model in models {
      console.writeWrapped("\(model.name): \(model.about)", indent: 2)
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
}

extension JSONWriter {
  /// Writes an array with one object for each item.
  mutating func objects<Item>(
    _ key: String, of items: [Item], _ fields: (inout JSONWriter, Item) -> Void
  ) {
    array(key) { json in
      for item in items { json.object { fields(&$0, item) } }
    }
  }

  /// Writes a model's fields for `list --json`.
  mutating func writeFields(of model: ModelEntry) {
    field("name", model.name)
    field("about", model.about)
    field("network", model.network)
    objects("bounds", of: model.bounds) { json, bound in
      json.field("name", bound.name)
      json.field("about", bound.about)
      json.field("from", bound.range.lowerBound)
      json.field("to", bound.range.upperBound)
      json.field("default", bound.defaultValue)
    }
    objects("variants", of: model.variants) { json, variant in
      json.field("name", variant.name)
      json.field("about", variant.about)
      json.array("violates", of: variant.violates)
    }
    objects("properties", of: model.properties) { json, property in
      json.field("name", property.name)
      json.field("kind", "\(property.kind)")
      json.field("formula", property.formula)
      json.field("about", property.about)
    }
    array("reductions", of: model.reductions)
  }
}
