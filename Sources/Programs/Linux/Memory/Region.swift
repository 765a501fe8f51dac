/// The file behind a mapping.
package final class MappedSource {
  /// The path that the program sees; empty for shared memory without a name.
  package let path: String
  package let file: any HostFile
  /// Nil unless the file is on the node's disk.
  let copy: MappedCopy?
  /// Whether stores through a shared mapping are allowed.
  let isWritable: Bool

  init(_ path: String, _ file: any HostFile, copy: MappedCopy? = nil, isWritable: Bool = false) {
    self.path = path
    self.file = file
    self.copy = copy
    self.isWritable = isWritable
  }
}

/// Pages in a row with the same origin and the same protection.
package struct Region {
  package var range: Range<Int>
  package var protection: Int
  package var isShared: Bool = false
  /// Nil for private memory that begins as zeros.
  package var source: MappedSource?
  /// The place of its first byte in the file.
  package var offset: Int = 0
  /// What a child of `fork` gets of it.
  var isInherited: Bool = true
  var isWipedInChild: Bool = false

  static let allRights: Int = PROT_READ | PROT_WRITE | PROT_EXEC

  package var isReadable: Bool { protection.has(PROT_READ) }
  package var isWritable: Bool { protection.has(PROT_WRITE) }
  package var isExecutable: Bool { protection.has(PROT_EXEC) }

  func with(range: Range<Int>) -> Region {
    var moved: Region = self
    moved.range = range
    return moved
  }

  package func offset(of address: Int) -> Int { offset + address - range.lowerBound }

  /// - Precondition: The ranges overlap.
  func clamped(to other: Range<Int>) -> Region {
    var part: Region = with(range: range.clamped(to: other))
    part.offset = source == nil ? 0 : offset(of: part.range.lowerBound)
    return part
  }

  func isContinued(by next: Region) -> Bool {
    range.upperBound == next.range.lowerBound && protection == next.protection
      && isShared == next.isShared && source === next.source
      && isInherited == next.isInherited && isWipedInChild == next.isWipedInChild
      && (source == nil || offset(of: range.upperBound) == next.offset)
  }
}
