/// Temporary storage for data that does not fit in memory. It need not be durable.
package protocol ScratchStore: BlockStore {
  func remove(_ name: String) throws(BlockStoreError)
}
