extension FieldType {
  /// Accepts a list. With `allowsSingle`, also accepts one item without brackets.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func list<Item>(
    of item: FieldType<Item>, maxCount: Int = 10_000, allowsSingle: Bool = false
  ) -> FieldType where Value == [Item] {
    let list = ValueSyntax.list(item.shape)
    return FieldType(
      shape: allowsSingle ? .either([item.shape, list]) : list,
      read: { node, context in
        guard case .sequence(let items) = node.content else {
          if allowsSingle { return context.parseValue(item, node).map { [$0] } }
          return context.refuse(
            .wrongShape, node.location, "expected a list, found \(node.noun)",
            hint: "write each item on a line of its own after '- ', or all in [ ]")
        }
        guard items.count <= maxCount else {
          return context.refuse(
            .tooLarge, node.location, "\(items.count) items, more than \(maxCount)",
            hint: "at most \(maxCount) items are allowed here")
        }
        return items.compactMap { context.parseValue(item, $0) }
      },
      write: { items, context in
        let nodes = items.map { item.write($0, context) }
        if allowsSingle, nodes.count == 1, !context.listsSettings { return nodes[0] }
        guard context.listsSettings, item.shape.isScalar else { return .sequence(nodes) }
        return .scalar("[\(nodes.compactMap(\.text).joined(separator: ", "))]")
      },
      validate: item.validate.map { validate in { @Sendable in for one in $0 { validate(one, $1) } }
      },
      setPart: { items, path, node, context in
        guard let index = path.first.flatMap(FieldPath.parseListIndex), index < items.count else {
          return false
        }
        guard path.count == 1, node.isDisabled else {
          return item.set(&items[index], at: path.dropFirst(), to: node, context)
        }
        items.remove(at: index)
        return true
      })
  }

  /// Accepts a mapping with user-defined keys, and preserves their order.
  ///
  /// - Parameters:
  ///   - key: Describes the keys in messages, in the plural.
  ///   - validateKey: Validates a key, and reports an error if it is invalid.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func dictionary<Item>(
    from key: String, to item: FieldType<Item>,
    validateKey: @escaping @Sendable (YAMLEntry, ParseContext) -> Bool = { $1.validateName($0) }
  ) -> FieldType where Value == [Named<Item>] {
    FieldType(
      shape: .map(key: key, value: item.shape),
      read: { node, context in
        context.entries(of: node, from: key, hint: "write each as 'name: value'")?.compactMap {
          entry in
          guard validateKey(entry, context) else { return nil }
          return context.parseValue(item, entry.value).map { Named(entry.key, $0) }
        }
      },
      write: { entries, context in
        .mapping(
          entries.map { entry in
            (entry.name, context.inField(entry.name) { item.write(entry.value, context) })
          })
      },
      validate: item.validate.map { validate in
        { @Sendable entries, context in
          for entry in entries { context.inField(entry.name) { validate(entry.value, context) } }
        }
      },
      setPart: { entries, path, node, context in
        let name = path[path.startIndex]
        let rest = path.dropFirst()
        if rest.isEmpty, node.isDisabled {
          entries.removeAll { $0.name == name }
          return true
        }
        if let index = entries.firstIndex(where: { $0.name == name }) {
          return context.inField(name) {
            item.set(&entries[index].value, at: rest, to: node, context)
          }
        }
        let whole = rest.reversed().reduce(node) { .mapping([($1, $0)]) }
        guard validateKey(YAMLEntry(key: name, location: node.location, value: whole), context),
          let value = context.parseValue(item, whole.removingDisabledFields())
        else { return false }
        entries.append(Named(name, value))
        return true
      })
  }

  /// Accepts a mapping whose keys the system declares. Its value has an entry for each of them.
  ///
  /// - Parameters:
  ///   - item: The type of the values.
  ///   - blank: An initial value.
  ///   - defaults: The keys, each with its default in YAML syntax.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func declared<Item: Equatable>(
    _ noun: String, _ code: ScenarioDiagnostic, each item: FieldType<Item>, _ blank: Item,
    defaults: @escaping @Sendable (SystemSchema) -> [Named<String>]
  ) -> FieldType where Value == [Named<Item>] {
    @Sendable func mapping(_ system: SystemSchema) -> Mapping<Value> {
      let keys = defaults(system)
      return Mapping(
        name: "the system '\(system.name)'", blank: keys.map { Named($0.name, blank) },
        fields: keys.enumerated().map { index, key in
          Field(key.name, \.[index].value, item, .text(key.value))
        }, keys: (noun, code))
    }
    let entries = dictionary(from: "the system's \(noun)s", to: item) { _, _ in false }
    return FieldType(
      shape: entries.shape, read: { mapping($1.system).read($0, $1) },
      write: { mapping($1.system).write($0, $1) }, validate: entries.validate,
      setPart: { value, path, node, context in
        path.count == 1 && node.isDisabled
          ? mapping(context.system).set(&value, at: path, to: node, context)
          : entries.setPart(&value, path, node, context)
      })
  }
}
