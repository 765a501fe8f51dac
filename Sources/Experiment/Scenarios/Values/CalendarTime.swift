/// A second of the Gregorian calendar in UTC, from 1980 to 2199.
package struct CalendarTime: Hashable, Sendable {
  /// The seconds since 1970, without leap seconds.
  package let unixSeconds: Int

  /// The start of 2030. It is in the future, so that a new certificate for ten years is valid.
  static let standard = Self(unixSeconds: 1_893_456_000)

  /// ZIP files begin in 1980, and nanoseconds in 64 bits end in 2262.
  private static let years = 1980..<2200
  private static let day = 86_400

  private static func monthLengths(in year: Int) -> [Int] {
    let isLeap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
    return [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
  }
}

extension CalendarTime {
  static let pattern = #"^\d{4}-\d\d-\d\d(T\d\d:\d\d:\d\dZ)?$"#

  /// Reads `2027-03-01` or `2027-03-01T12:00:00Z` (RFC 3339); nil if there is no such time.
  init?(parsing text: String) {
    guard text.wholeMatch(of: /[0-9]{4}(-[0-9]{2}){2}(T[0-9]{2}(:[0-9]{2}){2}Z)?/) != nil else {
      return nil
    }
    let parts = text.split { !$0.isNumber }.compactMap { Int($0) } + [0, 0, 0]
    let months = Self.monthLengths(in: parts[0])
    guard Self.years.contains(parts[0]), (1...12).contains(parts[1]),
      (1...months[parts[1] - 1]).contains(parts[2]), parts[3] < 24, parts[4] < 60, parts[5] < 60
    else { return nil }
    let earlier = (1970..<parts[0]).flatMap(Self.monthLengths) + months.prefix(parts[1] - 1)
    let days = earlier.reduce(parts[2] - 1, +)
    unixSeconds = days * Self.day + parts[3] * 3_600 + parts[4] * 60 + parts[5]
  }

  var text: String {
    var days = unixSeconds / Self.day
    var month = 0
    while case let length = Self.monthLengths(in: 1970 + month / 12)[month % 12], days >= length {
      days -= length
      month += 1
    }
    func joined(_ numbers: [Int], by separator: String) -> String {
      numbers.map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: separator)
    }
    let date = joined([1970 + month / 12, month % 12 + 1, days + 1], by: "-")
    let seconds = unixSeconds % Self.day
    let time = joined([seconds / 3_600, seconds / 60 % 60, seconds % 60], by: ":")
    return seconds == 0 ? date : "\(date)T\(time)Z"
  }

  static var type: FieldType<Self> {
    .scalar(
      "a date", example: "2027-03-01", pattern: pattern,
      parse: { (text, _) throws(ScalarParseError) -> Self in
        if let time = Self(parsing: text) { return time }
        throw ScalarParseError(
          .badValue, "'\(text.prefix(60))' is not a date from 1980 to 2199",
          hint: "write 2027-03-01, or 2027-03-01T12:00:00Z")
      }, write: \.text)
  }
}
