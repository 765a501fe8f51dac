public import Diagnostics

/// The errors in history files.
public enum HistoryDiagnostic: String, DiagnosticCode {
  case syntax = "history-syntax"
  case entry = "history-entry"
  case order = "history-order"

  public var explanation: Explanation {
    switch self {
    case .syntax:
      Explanation(
        "A history file cannot be read",
        "A history is a sequence or a vector of EDN maps, the same in JSON, or a log of Jepsen. "
          + "It must have at least one operation of a client.",
        example: "{:process 0, :type :invoke, :f :write, :value 3")
    case .entry:
      Explanation(
        "An entry of a history does not fit the model",
        "An entry needs a process number, a type (invoke, ok, fail or info) and a function (read, "
          + "write, cas, get, put or append). Values are nil, integers or strings. The model 'kv' "
          + "also needs a key: in the field 'key', or in a value of the form [key value].",
        example: "{:process 0, :type :invoke, :f :cas, :value 3}")
    case .order:
      Explanation(
        "The entries of a process are not in pairs",
        "A process runs one operation at a time. After 'invoke' its next entry must be 'ok', 'fail' "
          + "or 'info', with the same function and key.",
        example: "{:process 0, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read}")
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
