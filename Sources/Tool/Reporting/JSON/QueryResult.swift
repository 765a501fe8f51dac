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
    return table.lines(indent: 0).map { $0 + "\n" }.joined()
  }

  /// A JSON document with an object for each row.
  public var json: String {
    JSONWriter.document(command: "results", exit: 0) { json in
      json.objects("rows", rows) { json, row in
        for (name, cell) in zip(columns, row) {
          if let number = cell.flatMap({ Int($0) }) {
            json.field(name, number)
          } else {
            json.field(name, cell)
          }
        }
      }
    } + "\n"
  }
}
