/// Breaks the text at spaces into lines of at most `width` columns. Returns at least one line.
///
/// - Parameter firstWidth: The width of the first line, if it differs.
package func wrapWords(_ text: String, width: Int, firstWidth: Int? = nil) -> [String] {
  var lines: [String] = []
  var line: String = ""
  for word in text.split(separator: " ") {
    if !line.isEmpty && line.count + 1 + word.count > (lines.isEmpty ? firstWidth ?? width : width)
    {
      lines.append(line)
      line = ""
    }
    line += line.isEmpty ? String(word) : " " + word
  }
  return lines + [line]
}
