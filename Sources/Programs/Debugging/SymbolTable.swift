import NocturneCTrace
import NocturneHost
import NocturneLinux

/// The names of an ELF file's functions.
struct SymbolTable {
  private static let entrySize: Int = 24
  private static let variableKind: UInt8 = 1
  private static let functionKind: UInt8 = 2

  private var entries: Bytes = []
  private var names: ELFFile.Section?
  private let file: any HostFile

  init(_ elf: ELFFile) {
    file = elf.file
    let sections: [ELFFile.Section] = elf.sections
    // A stripped file has only the names that it exports.
    let tables = [".symtab", ".dynsym"].compactMap { name in sections.first { $0.name == name } }
    guard let table = tables.first else { return }
    entries = file.read(table.size, at: table.offset)
    names = sections.dropFirst(table.link.bounded).first
  }

  /// The addresses are the file's own.
  func function(at address: Int) -> (name: String, start: Int)? {
    guard let names else { return nil }
    for entry in stride(from: 0, through: entries.count - Self.entrySize, by: Self.entrySize)
    where entries[entry + 4] & 0xF == Self.functionKind {
      let start: Int = entries.number(at: entry + 8).bounded
      guard start <= address, address - start < entries.number(at: entry + 16) else { continue }
      let name: String = file.read(2_000, at: names.offset + entries.number(at: entry, size: 4))
        .text()
      return (Self.readable(name), start)
    }
    return nil
  }

  func variable(named name: String) -> Int? {
    guard let names else { return nil }
    let wanted: Bytes = name.utf8 + [0]
    let all: Bytes = file.read(names.size, at: names.offset)
    return stride(from: 0, through: entries.count - Self.entrySize, by: Self.entrySize).first {
      entries[$0 + 4] & 0xF == Self.variableKind && entries.number(at: $0 + 8) != 0
        && all.dropFirst(entries.number(at: $0, size: 4)).starts(with: wanted)
    }.map { entries.number(at: $0 + 8).bounded }
  }

  /// A name as the source has it, without its parameters, and without what changes in each build.
  private static func readable(_ symbol: String) -> String {
    if symbol.hasPrefix("_R") { return rustPath(of: symbol) }
    // The compiler names the parts that it splits off, such as `main.cold`.
    let whole: String = symbol.replacing(/\.(cold|part|isra|constprop|llvm|abi0)\b.*/, with: "")
    // Safe: the call only reads the name, and its result is freed once, after it is copied.
    guard let text = unsafe nocturne_demangle(whole) else { return whole }
    defer { unsafe free(text) }
    let name: String = unsafe String(cString: text).replacing("(anonymous namespace)::", with: "")
    if !symbol.hasPrefix("_Z") { return swiftPath(of: name) }
    let escapes: [(String, String)] = [
      ("_$LT$", "<"), ("$LT$", "<"), ("$GT$", ">"), ("$u20$", " "), ("$u7b$", "{"), ("$u7d$", "}"),
      ("..", "::"),
    ]
    let plain: String = String(name.prefix { $0 != "(" }).replacing(/::h[0-9a-f]{16}$/, with: "")
    return String(escapes.reduce(plain) { $0.replacing($1.0, with: $1.1) }.prefix(200))
  }

  /// The function to which a closure, a thunk or a part between two `await`s belongs.
  private static func swiftPath(of name: String) -> String {
    var plain: String = name.replacing(/\((\w+) in _[0-9A-F]+\)/) { $0.1 }.replacing("->", with: "")
    while let group = plain.firstRange(of: /\([^()]*\)|<[^<>]*>|\[[^\[\]]*\]/) {
      plain.removeSubrange(group)
    }
    let owner: Substring = plain.split(separator: " in ").last ?? ""
    let path: Substring? = owner.split { " :".contains($0) }.first { $0.contains(".") }
    // What the compiler has made has no path, and counts as a part of the runtime.
    return String(path?.prefix(200) ?? (plain.contains(" in ") ? owner : "Swift.thunk"))
  }

  /// The identifiers in a name of Rust's scheme v0, each of which follows its length.
  private static func rustPath(of symbol: String) -> String {
    var rest: Substring = symbol.dropFirst(2)
    var names: [Substring] = []
    while !rest.isEmpty {
      if let skipped = rest.prefixMatch(of: /(?:C?s|B)[0-9a-zA-Z]*_/) {
        rest = rest[skipped.range.upperBound...]
      } else if let match = rest.prefixMatch(of: /([1-9][0-9]{0,3})_?/), let length = Int(match.1) {
        names.append(rest[match.range.upperBound...].prefix(length))
        rest = rest[match.range.upperBound...].dropFirst(length)
      } else {
        rest = rest.dropFirst()
      }
    }
    return String(names.joined(separator: "::").prefix(200))
  }
}
