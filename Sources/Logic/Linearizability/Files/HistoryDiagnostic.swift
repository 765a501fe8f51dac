import NocturneDiagnostics

/// The errors in history files.
package enum HistoryDiagnostic: String, DiagnosticCode {
  case syntax = "history-syntax"
  case entry = "history-entry"
  case order = "history-order"
  case clock = "history-clock"

  package var explanation: Explanation {
    switch self {
    case .syntax:
      Explanation(
        "A history file cannot be read",
        "A history is a sequence or a vector of EDN maps, the same in JSON, or a log of Jepsen. "
          + "No key stands twice in a map or set.",
        example: "{:process 0, :type :invoke, :f :write, :value 3")
    case .entry:
      Explanation(
        "An entry of a history does not fit the model",
        "An entry needs a process number, a type (invoke, ok, fail or info) and a function (read, "
          + "write, cas, get, put or append). The model 'kv' also needs a key: in the field 'key', "
          + "or in a value of the form [key value]. A line of a log that resembles an operation "
          + "must be one, because to skip it could hide a violation.",
        example: "{:process 0, :type :invoke, :f :cas, :value 3}")
    case .order:
      Explanation(
        "The entries of a process are not in pairs",
        "A process runs one operation at a time. After 'invoke' its next entry must be 'ok', 'fail' "
          + "or 'info', with the same function, key and argument.",
        example:
          "{:process 0, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value 1}")
    case .clock:
      Explanation(
        "An index or a time contradicts the order of a history",
        "The order of the entries decides which operations overlap. Indices must rise. Times must "
          + "give the same verdict as the order of the file. Sort the entries.",
        example: "{:time 20, :process 0, :type :invoke, :f :read}\n"
          + "{:time 10, :process 0, :type :ok, :f :read, :value nil}")
    }
  }
}

/// An error at a range of bytes.
struct HistoryError: Error {
  var code = HistoryDiagnostic.entry
  var range: Range<Int>
  var message: String
  var hint: String
}
