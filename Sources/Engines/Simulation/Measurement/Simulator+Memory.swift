import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

// Deterministic memory accounting: the result is the same in every build and process.
extension Simulator {
  /// Returns the bytes used by the simulator's tables, messages, records, node states and monitors.
  ///
  /// Encoding all node states is expensive. So their size is updated only when the event count has
  /// grown by a factor of two, or by 2²⁰.
  func measureMemoryUse() -> UInt64 {
    if recorder.events >= nextStateMeasurement {
      nextStateMeasurement = recorder.events + min(recorder.events, 1 << 20)
      measureStateSizes()
    }
    let monitorMemory = nodes.monitorMemory
    let bytes = stateBytes + slab.bytes + tableAndStoreBytes() + UInt64(monitorMemory.window)
    let duration = plan.duration.microseconds
    let (high, low) = now.multipliedFullWidth(by: 4)
    let quarter = high >= duration ? 0 : duration.dividingFullWidth((high, low)).quotient
    memory.recordSample(bytes, quarter: Int(min(quarter, 3)))
    memory.history =
      UInt64(monitorMemory.history + recorder.digestSnapshots.count * MemoryLayout<UInt64>.stride)
    return bytes + memory.history
  }

  func measureStores() {
    for (member, devices) in zip(members, stores) {
      for (name, device) in zip(member.stores, devices) {
        memory.stores[name] = max(memory.stores[name] ?? 0, device.bytes)
      }
    }
  }

  private func measureStateSizes() {
    stateBytes = 0
    for host in 0..<hostCount {
      scratch.reset()
      nodes.encodeState(of: host, forDigest: false, into: &scratch)
      stateBytes += UInt64(scratch.count)
    }
  }

  /// Returns the size of the simulator's table entries and of the stored records.
  private func tableAndStoreBytes() -> UInt64 {
    let entry = MemoryLayout<EventQueue.Entry>.stride
    var rows = queue.count * entry
    rows += slab.count * MemoryLayout<InFlightMessage>.stride
    rows += timers.orders.count * MemoryLayout<UInt64>.stride
    rows +=
      meter.open.count
      * (MemoryLayout<UInt64>.stride + MemoryLayout<PerformanceMeter.Request>.stride)
    var bytes = 0 as UInt64
    var writes = 0
    for host in 0..<hostCount {
      rows += hosts[host].inputQueue.count * entry
      for store in stores[host] {
        writes += store.durable.count + store.pending.count
        bytes += store.bytes
      }
    }
    rows += writes * MemoryLayout<StoreDevice.Write>.stride
    return bytes + UInt64(rows + nodes.payloadBytes(messages: slab.count, records: writes))
  }

  /// Ends the run before the next event, with the memory limit as the reason.
  func stopAtMemoryLimit() {
    exceededLimit = .memoryLimit
    eventBudget = 0
  }
}
