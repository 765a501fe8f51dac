import NocturneDeterminism
import NocturneMachine

// In each choice, the answer 0 keeps the most.
extension Disk {
  /// Whether a power loss differs from a process crash.
  var canLoseChanges: Bool { !unsyncedNames.isEmpty || !unsyncedFiles.isEmpty || usesMemory }

  private var usesMemory: Bool { !cache.entries(in: .memory).isEmpty }

  func choosePowerLoss<S>(_ context: inout Context<S>) -> PowerLoss {
    var picker = OutcomePicker("outcomes of a power loss", limit: 1_024)
    let lostNames = picker.pick(unsyncedNames.count + 1, &context)
    var loss = PowerLoss(keptNames: unsyncedNames.count - lostNames)
    if fileSystem == .posix {
      loss.skippedNames = chooseSkippedNames(among: loss.keptNames, &picker, &context)
    }
    var rest = self
    rest.syncNames(where: loss.keepsName)
    for file in rest.unsyncedFiles {
      let length = rest.synced[file].length
      loss.files[file] = rest.unsynced[file]?.chooseSurvivors(length, &picker, &context)
    }
    return loss
  }

  /// Chooses changes that are lost although a later one survives.
  private func chooseSkippedNames<S>(
    among count: Int, _ picker: inout OutcomePicker, _ context: inout Context<S>
  ) -> [Int] {
    var candidates = 0..<max(count - 1, 0)
    // Among many changes, independent choices would almost never lose a single one.
    if candidates.count > 3 {
      picker.recordSampling(context)
      let only = picker.pick(candidates.count, &context)
      candidates = only..<only + 1
    }
    var skipped: [Int] = []
    var lost = NameChange.Traces()
    for position in candidates.lowerBound..<count {
      let change = unsyncedNames[position].change
      let isLost =
        lost.hasPredecessor(of: change)
        || candidates.contains(position) && picker.pick(2, &context) == 1
      guard isLost else { continue }
      skipped.append(position)
      lost.add(change)
    }
    return skipped
  }

  /// The lines for a trace that say what a power loss takes.
  func describe(_ loss: PowerLoss) -> [String] {
    var after = self
    after.apply(FileChange(kind: .powerLoss(loss)))
    var lines = unsyncedNames.indices.filter { !loss.keepsName(at: $0) }.map {
      unsyncedNames[$0].change.description(in: cache)
    }
    if usesMemory { lines.append("all of '\(Volume.memoryFolder)'") }
    for file in loss.files.keys {
      let old = cache[file]
      let new = after.cache[file]
      let name = after.cache.name(of: file)
      if old.length != new.length {
        lines.append("'\(name)' has the length \(new.length), not \(old.length)")
      }
      var lost: [(range: Range<Int>, isZero: Bool)] = []
      for sector in unsynced[file]?.isDirty.keys ?? [] {
        let whole = FileContent.range(ofSector: sector)
        let changed = zip(whole, zip(old.read(whole), new.read(whole)))
          .filter { _, bytes in bytes.0 != bytes.1 }
        guard var start = changed.first?.0, let end = changed.last?.0 else { continue }
        let isZero = changed.allSatisfy { _, bytes in bytes.1 == 0 }
        if lost.last?.range.upperBound == start, lost.last?.isZero == isZero {
          start = lost.removeLast().range.lowerBound
        }
        lost.append((start..<end + 1, isZero))
      }
      lines += lost.map { "bytes \($0) of '\(name)' are \($1 ? "zeros" : "old data")" }
    }
    return lines.isEmpty ? ["nothing"] : lines
  }
}

extension Disk.Unsynced {
  /// The kinds of damage that a run draws first, so that none of them is rare.
  private enum Damage: CaseIterable { case any, allLost, onlyLengthKept, shortEnd, holes }

  /// Chooses a length that the file has had since its sync, and then a version of each sector.
  fileprivate func chooseSurvivors<S>(
    _ syncedLength: Int, _ picker: inout OutcomePicker, _ context: inout Context<S>
  ) -> PowerLoss.File {
    let kinds = Damage.allCases
    let damage = context.hasScriptedChoices ? .any : kinds[context.choose(kinds.count)]
    if damage == .allLost { return PowerLoss.File(length: syncedLength, edits: 0) }
    let kept = resizings.dropLast(damage == .any ? picker.pick(resizings.count + 1, &context) : 0)
    // A write that follows a lost truncation goes to blocks which the file does not get.
    let end = resizings.dropFirst(kept.count).first { $0.to < $0.from }?.edit ?? edits.count
    var file = PowerLoss.File(length: kept.last?.to ?? syncedLength, edits: end)
    if damage == .onlyLengthKept { return file }
    if let last = kept.last, last.isWrite, damage != .holes {
      file.length -= picker.pick(last.to - last.from, &context)
    }
    var order: [Int] = []
    for case .write(let sector, let offset, _) in edits[..<end] where offset < file.length {
      order.append(sector)
    }
    var left = OrderedMap<Int, Int>()
    for sector in order { left[sector, default: 0] += 1 }
    if damage != .shortEnd { Self.loseWrites(of: &left, order, &picker, &context) }
    // The writes beyond the length need no choice, but a sector's count includes them.
    for case .write(let sector, let offset, _) in edits[..<end] where left[sector] ?? 0 > 0 {
      file.writes[sector, default: 0] += 1
      if offset < file.length { left[sector, default: 0] -= 1 }
    }
    return file
  }

  /// Lowers the number of each sector's first writes that survive.
  ///
  /// - Parameter order: The sector of each write, oldest first.
  private static func loseWrites<S>(
    of kept: inout OrderedMap<Int, Int>, _ order: [Int], _ picker: inout OutcomePicker,
    _ context: inout Context<S>
  ) {
    var harmed = kept.elements
    // Among many sectors, independent choices would almost never give a single hole or a prefix.
    if harmed.count > 3 {
      picker.recordSampling(context)
      switch picker.pick(context.hasScriptedChoices ? 2 : 3, &context) {
      case 0: harmed = [harmed[picker.pick(harmed.count, &context)]]
      case 1:
        let lost = order.suffix(picker.pick(order.count + 1, &context))
        for sector in lost { kept[sector, default: 0] -= 1 }
        return
      default: break
      }
    }
    for sector in harmed {
      kept[sector.key] = sector.value - picker.pick(sector.value + 1, &context)
    }
  }
}
