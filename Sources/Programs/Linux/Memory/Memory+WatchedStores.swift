/// The state of the mapped files, whose pages are read-only for the host, but not for the program.
///
/// So the first store to a page faults, and the kernel knows which pages to look at.
struct StoreWatch {
  /// The host allows only so many mappings, and each open page may be one.
  static let maxOpenPages: Int = 8_192

  /// Whether all pages are read-only, except ``openPages``.
  var isCurrent: Bool = false
  /// The addresses of the pages whose store has been noted.
  var openPages: Set<Int> = []

  /// Has all pages watched anew, before the program goes on.
  mutating func renew() { self = StoreWatch() }
}

extension Region {
  /// Whether the program can change a file on the node's disk through it.
  fileprivate var storesToDisk: Bool {
    isShared && isWritable && source?.copy != nil
  }
}

extension Memory {
  /// Makes the next store to each page of a mapped file fault.
  func watchStores() {
    if watch.isCurrent { return }
    watch = StoreWatch(isCurrent: true)
    for region in regions where region.storesToDisk {
      try? space.protect(region.range, as: region.protection & ~PROT_WRITE)
    }
  }

  /// Marks the watched pages of a range as dirty, and lets stores to them succeed.
  ///
  /// - Returns: Whether there were any.
  @discardableResult
  func noteStores(in range: Range<Int>) -> Bool {
    guard hasMappedDisk else { return false }
    var isNew: Bool = false
    let first: Int = range.lowerBound - range.lowerBound % Layout.pageSize
    for region in regions(in: first..<range.upperBound) where region.storesToDisk {
      for page in stride(
        from: region.range.lowerBound, to: region.range.upperBound, by: Layout.pageSize)
      where watch.openPages.insert(page).inserted {
        isNew = true
        region.source?.copy?.noteStore(toPageAt: region.offset(of: page))
        try? space.protect(page..<page + Layout.pageSize, as: region.protection)
      }
    }
    return isNew
  }
}
