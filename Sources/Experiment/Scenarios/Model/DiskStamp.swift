/// The field `disks:`, by which a saved run recognises the folder of `--disks`.
package struct DiskStamp: Hashable, Sendable {
  /// The last part of the folder's path. It is only for the reader, and is never opened.
  package private(set) var name = ""
  package private(set) var digest = ""

  private init() {}

  package init(name: String, digest: String) {
    self.name = name
    self.digest = digest
  }

  /// The field's value as YAML.
  package var yaml: String {
    YAMLNode.mapping([("name", .scalar(name)), ("digest", .scalar(digest))]).flowText(isExact: true)
  }

  static let type = FieldType.mapping("a folder of disks", Self()) {
    Field("name", \.name, .textWithMaxLength(300), .required)
      .about("The name that the folder had.")
    Field("digest", \.digest, .textWithMaxLength(64), .required)
      .about("A hash of the names and the bytes of its files.")
  }
}
