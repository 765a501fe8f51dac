/// An address space with the list of its mappings. The host's own layout stays unseen.
package final class Memory {
  package let space: any AddressSpace
  /// Sorted, and without overlaps.
  package private(set) var regions: [Region] = []
  /// The path of the program, as it sees that.
  package var executable: String = ""
  /// The vector that the program has found behind its environment.
  package var auxiliaryVector: Bytes = []
  /// The memory of `brk`.
  var heap: Range<Int> = 0..<0
  var stack: Range<Int> = 0..<0
  /// New mappings go into the highest gap below this address.
  var mappingsEnd: Int = Layout.stackTop
  var watch: StoreWatch = StoreWatch()
  /// Whether it has ever had a file of the node's disk.
  private(set) var hasMappedDisk: Bool = false

  init(_ space: any AddressSpace) { self.space = space }

  func copy() throws(Errno) -> Memory {
    let copy: Memory = Memory(try space.copy())
    copy.regions = regions
    copy.executable = executable
    copy.auxiliaryVector = auxiliaryVector
    copy.heap = heap
    copy.stack = stack
    copy.mappingsEnd = mappingsEnd
    copy.hasMappedDisk = hasMappedDisk
    for region in regions {
      if region.isWipedInChild { copy.space.discard(region.range, evenIfShared: false) }
      if !region.isInherited { copy.unmap(region.range) }
    }
    return copy
  }

  func end() {
    space.end()
    regions = []
  }

  // MARK: Looking up

  var size: Int { regions.reduce(0) { $0 + $1.range.count } }

  /// A low estimate: its code and its heap. The pages that it really uses depend on the host.
  var residentSize: Int {
    regions.filter { $0.isExecutable && $0.source != nil || $0.range.overlaps(heap) }
      .reduce(0) { $0 + $1.range.count }
  }

  /// The index of the first region that ends after an address.
  private func index(after address: Int) -> Int {
    var candidates: Range<Int> = regions.indices
    while !candidates.isEmpty {
      let middle: Int = candidates.lowerBound + candidates.count / 2
      candidates =
        regions[middle].range.upperBound > address
        ? candidates.lowerBound..<middle : middle + 1..<candidates.upperBound
    }
    return candidates.lowerBound
  }

  package func region(at address: Int) -> Region? {
    let index: Int = index(after: address)
    return index < regions.count && regions[index].range.contains(address) ? regions[index] : nil
  }

  /// The parts of the regions within a range.
  func regions(in range: Range<Int>) -> [Region] {
    regions[index(after: range.lowerBound)...].prefix { $0.range.overlaps(range) }
      .map { $0.clamped(to: range) }
  }

  /// How many bytes in a row from an address are mapped, with all these rights.
  func reach(from address: Int, upTo count: Int, _ protection: Int = 0) -> Int {
    var end: Int = address
    for region in regions[index(after: address)...] {
      guard end - address < count, region.range.contains(end),
        region.protection & protection == protection
      else { break }
      end = region.range.upperBound
    }
    return min(end - address, count)
  }

  func isFree(_ range: Range<Int>) -> Bool {
    range.lowerBound >= Layout.start && range.upperBound <= Layout.end && regions(in: range).isEmpty
  }

  func freeRange(_ size: Int, below limit: Int? = nil) throws(Errno) -> Range<Int> {
    var end: Int = limit ?? mappingsEnd
    for region in regions.reversed() where region.range.lowerBound < end {
      if end - region.range.upperBound >= size { break }
      end = region.range.lowerBound
    }
    guard end - size >= Layout.start else { throw .enomem }
    return end - size..<end
  }

  // MARK: Changes

  /// Notes that a range now has these regions.
  private func replace(_ range: Range<Int>, by new: [Region]) {
    let first: Int = max(index(after: range.lowerBound) - 1, 0)
    let old: ArraySlice<Region> = regions[
      first..<min(index(after: range.upperBound) + 1, regions.count)]
    func parts(in side: Range<Int>) -> [Region] {
      old.filter { $0.range.overlaps(side) }.map { $0.clamped(to: side) }
    }
    var merged: [Region] = []
    for region in parts(in: 0..<range.lowerBound) + new + parts(in: range.upperBound..<Int.max) {
      if let last = merged.last, last.isContinued(by: region) {
        merged[merged.count - 1].range = last.range.lowerBound..<region.range.upperBound
      } else {
        merged.append(region)
      }
    }
    precondition(
      zip(merged, merged.dropFirst()).allSatisfy { $0.range.upperBound <= $1.range.lowerBound },
      "two mappings overlap")
    regions.replaceSubrange(old.indices, with: merged)
    guard new.contains(where: { $0.source?.copy != nil }) else { return }
    hasMappedDisk = true
    watch.renew()
  }

  func map(_ region: Region) throws(Errno) {
    guard region.range.lowerBound >= Layout.start else { throw .eperm }
    guard region.range.upperBound <= Layout.end else { throw .enomem }
    try space.map(region)
    replace(region.range, by: [region])
  }

  /// Changes what the host need not know of the regions in a range.
  func change(_ range: Range<Int>, _ change: (inout Region) -> Void) {
    var parts: [Region] = regions(in: range)
    for index in parts.indices { change(&parts[index]) }
    replace(range, by: parts)
  }

  /// Lets the first thread's stack have a size, if the addresses below it are free.
  func growStack(to size: Int) {
    let start: Int = stack.upperBound - size
    guard start < stack.lowerBound, isFree(start..<stack.lowerBound),
      let old = region(at: stack.lowerBound),
      (try? map(old.with(range: start..<stack.lowerBound))) != nil
    else { return }
    stack = start..<stack.upperBound
  }

  func unmap(_ range: Range<Int>) {
    if regions(in: range).isEmpty { return }
    space.unmap(range.clamped(to: 0..<Layout.end))
    replace(range, by: [])
  }

  func protect(_ range: Range<Int>, as protection: Int) throws(Errno) {
    guard reach(from: range.lowerBound, upTo: range.count) == range.count else { throw .enomem }
    var parts: [Region] = regions(in: range)
    if parts.allSatisfy({ $0.protection == protection }) { return }
    for index in parts.indices {
      let isReadOnly: Bool = parts[index].isShared && parts[index].source?.isWritable == false
      if isReadOnly, protection.has(PROT_WRITE) { throw .eacces }
      parts[index].protection = protection
    }
    try space.protect(range, as: protection)
    replace(range, by: parts)
  }

  /// - Parameter old: A part of one region.
  func move(_ old: Region, to range: Range<Int>) throws(Errno) {
    // The host moves only pages with one protection.
    if old.source?.copy != nil { try space.protect(old.range, as: old.protection) }
    try space.move(old.range, to: range)
    replace(old.range, by: [])
    replace(range, by: [old.with(range: range)])
  }
}
