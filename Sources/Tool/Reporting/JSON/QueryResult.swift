/// The result of an SQL query over the stored results.
public struct QueryResult: Sendable {
  public let columns: [String]
  /// A cell for each column; nil for NULL.
  public var rows: [[String?]] = []

  public init(columns: [String]) { self.columns = columns }

  /// The rows as an aligned text table.
  public var text: String {
    var table = TextTable(columns.map { .left(Text.printable($0)) })
    table.rows = rows.map { $0.map { Text.printable($0 ?? "-") } }
    return table.renderLines(indent: 0).map { $0 + "\n" }.joined()
  }

  /// A JSON document with an object for each row.
  public var json: String {
    JSONWriter.renderCommandOutput(command: "results", exit: 0) { json in
      json.writeObjects("rows", rows) { json, row in
        for (name, cell) in zip(columns, row) {
          if let number = cell.flatMap({ Int($0) }) {
            json.writeField(name, number)
          } else {
            json.writeField(name, cell)
          }
        }
      }
    } + "\n"
  }
}
