/// The state of the mapped files whose pages are read-only for the host, but not for the program.
///
/// On Linux, a store makes its page dirty even if the bytes stay the same, and after a failed sync
/// only that brings the page to the disk. No comparison shows such a store, so it must fault.
struct StoreWatch {
  /// Whether any page has ever been made read-only.
  var hasBegun: Bool = false
  /// Whether all pages are read-only, except ``openPages``.
  var isCurrent: Bool = false
  /// The addresses of the pages whose store has been noted.
  var openPages: Set<Int> = []

  /// Has all pages watched anew, before the program goes on.
  mutating func renew() { self = StoreWatch(hasBegun: hasBegun) }
}

extension Region {
  /// Whether the program can change a file on the node's disk through it.
  fileprivate var storesToDisk: Bool {
    isShared && protection.has(Protection.write) && source?.copy != nil
  }
}

extension Memory {
  /// Makes the next store to each page of a mapped file fault.
  func watchStores() {
    if watch.isCurrent { return }
    watch = StoreWatch(hasBegun: true, isCurrent: true)
    for region in regions where region.storesToDisk {
      try? space.protect(region.range, as: region.protection & ~Protection.write)
    }
  }

  /// Marks the watched pages of a range as dirty, and lets stores to them succeed.
  ///
  /// - Returns: Whether there were any.
  @discardableResult
  func noteStores(in range: Range<Int>) -> Bool {
    guard watch.hasBegun else { return false }
    var isNew: Bool = false
    let first: Int = range.lowerBound - range.lowerBound % Layout.pageSize
    for region in regions(in: first..<range.upperBound) where region.storesToDisk {
      for page in stride(
        from: region.range.lowerBound, to: region.range.upperBound, by: Layout.pageSize)
      where watch.openPages.insert(page).inserted {
        isNew = true
        region.source?.copy?.storedPages.insert(region.offset(of: page))
        try? space.protect(page..<page + Layout.pageSize, as: region.protection)
      }
    }
    return isNew
  }
}
