import Determinism
import Machine

// In each choice, the answer 0 keeps the most.
extension Disk {
  /// Whether a power loss differs from a process crash.
  var canLoseChanges: Bool { !unsyncedNames.isEmpty || !unsyncedFiles(keepingNames: 0).isEmpty }

  func choosePowerLoss<S>(_ context: inout Context<S>) -> PowerLoss {
    var picker = OutcomePicker("outcomes of a power loss", limit: 1_024)
    let lostNames = picker.pick(unsyncedNames.count + 1, &context)
    var loss = PowerLoss(keptNames: unsyncedNames.count - lostNames)
    for file in unsyncedFiles(keepingNames: loss.keptNames) {
      loss.files[file] = unsynced[file]?.chooseSurvivors(synced[file].length, &picker, &context)
    }
    return loss
  }

  /// The lines for a trace that say what a power loss takes.
  func describe(_ loss: PowerLoss) -> [String] {
    var after = self
    after.apply(.powerLoss(loss))
    var lines = unsyncedNames.dropFirst(loss.keptNames).map { "lost: " + $0.description }
    for file in loss.files.keys {
      let (old, new, name) = (cache[file], after.cache[file], after.cache.name(of: file))
      if old.length != new.length {
        lines.append("lost: '\(name)' has the length \(new.length), not \(old.length)")
      }
      var lost: [(range: Range<Int>, isZero: Bool)] = []
      for sector in unsynced[file]?.isDirty.keys ?? [] {
        let whole = FileContent.range(ofSector: sector)
        let changed = zip(whole, zip(old.read(whole), new.read(whole))).filter { $1.0 != $1.1 }
        guard var start = changed.first?.0, let end = changed.last?.0 else { continue }
        let isZero = changed.allSatisfy { $1.1 == 0 }
        if lost.last?.range.upperBound == start, lost.last?.isZero == isZero {
          start = lost.removeLast().range.lowerBound
        }
        lost.append((start..<end + 1, isZero))
      }
      lines += lost.map { "lost: bytes \($0) of '\(name)' are \($1 ? "zeros" : "old data")" }
    }
    if lines.count > 12 { lines[11...] = ["lost: \(lines.count - 11) more"] }
    return lines.isEmpty ? ["lost: nothing"] : lines
  }
}

extension Disk.Unsynced {
  /// Chooses a length that the file has had since its sync, and then a version of each sector.
  fileprivate func chooseSurvivors<S>(
    _ syncedLength: Int, _ picker: inout OutcomePicker, _ context: inout Context<S>
  ) -> PowerLoss.File {
    let kept = resizings.dropLast(picker.pick(resizings.count + 1, &context))
    // A write that follows a lost truncation goes to blocks which the file does not get.
    let end = resizings.dropFirst(kept.count).first { $0.to < $0.from }?.edit ?? edits.count
    var file = PowerLoss.File(length: kept.last?.to ?? syncedLength, edits: end)
    if let last = kept.last, last.isWrite {
      file.length -= picker.pick(last.to - last.from, &context)
    }
    var order: [Int] = []
    for case .write(let sector, let offset, _) in edits[..<end] where offset < file.length {
      order.append(sector)
    }
    // The writes beyond the length need no choice, but a sector's count includes them.
    var left = Self.chooseWrites(to: order, &picker, &context)
    for case .write(let sector, let offset, _) in edits[..<end] where left[sector] ?? 0 > 0 {
      file.writes[sector, default: 0] += 1
      if offset < file.length { left[sector, default: 0] -= 1 }
    }
    return file
  }

  /// Returns the number of each sector's first writes that survive.
  ///
  /// - Parameter order: The sector of each write, oldest first.
  private static func chooseWrites<S>(
    to order: [Int], _ picker: inout OutcomePicker, _ context: inout Context<S>
  ) -> OrderedMap<Int, Int> {
    var kept = OrderedMap<Int, Int>()
    for sector in order { kept[sector, default: 0] += 1 }
    var harmed = kept.elements
    // Among many sectors, independent choices would almost never give a single hole or a prefix.
    if harmed.count > 3 {
      picker.recordSampling(context)
      switch picker.pick(context.hasScriptedChoices ? 2 : 3, &context) {
      case 0: harmed = [harmed[picker.pick(harmed.count, &context)]]
      case 1:
        let lost = order.suffix(picker.pick(order.count + 1, &context))
        for sector in lost { kept[sector, default: 0] -= 1 }
        return kept
      default: break
      }
    }
    for sector in harmed {
      kept[sector.key] = sector.value - picker.pick(sector.value + 1, &context)
    }
    return kept
  }
}
