import NocturneCryptography
import NocturneDeterminism
import NocturneOutcomes

/// For how long each resource has been busy since the start of a run, in microseconds.
///
/// Two readings give the use between them. The default value is the reading at the start.
struct ResourceUse {
  var time: UInt64 = 0
  /// By host, as the mean of its cores.
  var cores: [UInt64] = []
  /// By queue of the network, and by store; see ``SerialWriteTimer``.
  var links: [UInt64] = []
  var stores: [UInt64] = []
  /// By the name that nodes give to a queue, and then by host.
  var queues = OrderedMap<String, [UInt64]>()
  /// The most requests that were open at once since the reading before.
  var backlog = 0
}

extension Simulator {
  private func readResources() -> ResourceUse {
    var use = ResourceUse(time: now, backlog: meter.largestBacklog)
    for host in 0..<hostCount {
      use.cores.append(meter.nodes[host].work.microseconds / UInt64(max(hosts[host].cores, 1)))
      for timer in meter.nodes[host].resources {
        use.queues[timer.key, default: Array(repeating: 0, count: hostCount)][host] =
          timer.value.total(until: meter.end == .max ? now : meter.end)
      }
      for device in stores[host] { use.stores.append(device.busyTime.total(until: now)) }
    }
    use.links = bandwidth.busyTimes(at: .init(Ticks(now)))
    return use
  }

  /// Takes a reading if a time of ``MeasurementPlan/readingTimes`` has come.
  ///
  /// Requests trigger it, and no event does, so it cannot change the run.
  @inline(__always)
  func readResourcesIfDue() { if now >= meter.nextReading { addReading() } }

  @inline(never)
  func addReading() {
    meter.readings.append(readResources())
    meter.largestBacklog = meter.wait.open
    meter.nextReading = meter.plan.readingTimes.first { $0 > now } ?? .max
  }

  /// For each resource, the place that was busiest between two readings.
  ///
  /// - Parameter span: The most time that can count.
  func busiestPlaces(from earlier: ResourceUse, to later: ResourceUse, span: UInt64) -> [NamedCount]
  {
    func gains(_ before: [UInt64], _ after: [UInt64]) -> [UInt64] {
      after.enumerated().map { $1 - min($0 < before.count ? before[$0] : 0, $1) }
    }
    var busiest = OrderedMap<String, NamedCount>()
    func add(_ resource: String, _ times: [UInt64], _ place: (Int) -> String) {
      guard let most = times.max(), let index = times.firstIndex(of: most),
        min(most, span) > busiest[resource]?.value ?? 0
      else { return }
      busiest[resource] = NamedCount(resource, min(most, span), at: place(index))
    }
    add("cores", gains(earlier.cores, later.cores), name(ofHost:))
    add("link", gains(earlier.links, later.links)) { bandwidth.name(ofQueue: $0, name(ofHost:)) }
    let writes: [UInt64] = gains(earlier.stores, later.stores)
    let longestWrites: UInt64 = writes.max() ?? 0
    // A full queue, such as a window or a client's only lane, keeps writes from overlapping. A slow
    // store fills the clients' lanes too, so those must be full for longer.
    var isStoreBehindQueue = false
    for queue in later.queues {
      let times: [UInt64] = gains(earlier.queues[queue.key] ?? [], queue.value)
      add(queue.key, times, name(ofHost:))
      for (host, time) in times.enumerated() where time > longestWrites / 2 {
        if time > longestWrites || !meter.plan.clients.contains(NodeID(host)) {
          isStoreBehindQueue = true
        }
      }
    }
    if !isStoreBehindQueue { add("store", writes, name(ofStoreNumber:)) }
    return busiest.values
  }

  /// The stores of all hosts are numbered in turn.
  private func name(ofStoreNumber number: Int) -> String {
    var host = 0
    var index: Int = number
    while index >= stores[host].count {
      index -= stores[host].count
      host += 1
    }
    return "'\(storeName(UInt16(index), ofHost: host))' of \(name(ofHost: host))"
  }

  /// Writes what was busy in the whole run, and at the peak of each part.
  func writeResourceUse(of measured: inout Measurements) {
    addReading()
    meter.nextReading = .max
    let readings: [ResourceUse] = [ResourceUse()] + meter.readings
    let whole: [NamedCount] = busiestPlaces(
      from: readings[0], to: readings[readings.count - 1], span: measured.activeUs)
    measured.busy = (measured.busy + whole).sorted { $0.name < $1.name }
    measured.clientResources = measured.busy.map(\.name).filter { resource in
      meter.plan.clients.contains { meter.nodes[Int($0.index)].resources[resource] != nil }
    }
    for (index, part) in measured.parts.enumerated() where part.isTimed {
      guard let (start, first, last) = Self.peak(of: part, in: readings) else { continue }
      let time: Range<Ticks> = Ticks(readings[first].time)..<Ticks(readings[last].time)
      let span: UInt64 = readings[last].time - readings[first].time
      var busy: [NamedCount] = busiestPlaces(from: readings[first], to: readings[last], span: span)
      for reading in start..<last {
        raiseHardware(in: &busy, over: span, toUseFrom: readings[reading], readings[reading + 1])
      }
      measured.parts[index].peak = Ticks(span)
      measured.parts[index].busy = busy + meter.stall(within: time)
    }
  }

  /// An overloaded system may stall with idle hardware. So hardware counts where it was busiest on
  /// the way to the peak.
  private func raiseHardware(
    in busy: inout [NamedCount], over span: UInt64, toUseFrom earlier: ResourceUse,
    _ later: ResourceUse
  ) {
    let length: UInt64 = later.time - earlier.time
    guard Ticks(length) > meter.longestOrdinaryWait else { return }
    for var place in busiestPlaces(from: earlier, to: later, span: length)
    where Bottleneck.hardware.contains(place.name) {
      place.value = UInt64(UInt128(place.value) * UInt128(span) / UInt128(length))
      guard place.value > busy.first(where: { $0.name == place.name })?.value ?? 0 else { continue }
      busy = busy.filter { $0.name != place.name } + [place]
    }
  }

  /// The index of the part's first reading, and those of the two that enclose its largest backlog,
  /// as far as that is at least half as large.
  private static func peak(of part: RunPart, in readings: [ResourceUse])
    -> (start: Int, first: Int, last: Int)?
  {
    // A reading's backlog is that of the time since the one before.
    let own: [Int] = readings.indices.dropFirst().filter {
      let start = Ticks(readings[$0 - 1].time)
      return part.from <= start && start < part.until
    }
    guard var first = own.max(by: { readings[$0].backlog < readings[$1].backlog }) else {
      return nil
    }
    var last: Int = first
    let least: Int = (readings[first].backlog + 1) / 2
    while first > own[0], readings[first - 1].backlog >= least { first -= 1 }
    while last < own[own.count - 1], readings[last + 1].backlog >= least { last += 1 }
    return (own[0] - 1, first - 1, last)
  }
}
