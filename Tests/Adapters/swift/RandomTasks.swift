// Random programs of tasks. Swift fixes the result of each, whatever the order of its jobs is.
import Dispatch

struct Dice {
  var state: UInt64

  mutating func draw(_ count: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % count
  }

  mutating func split() -> Dice { Dice(state: UInt64(draw(1 << 30))) }
}

actor Counter {
  private(set) var total = 0

  func add(_ value: Int) { total &+= value }
}

struct Stop: Error { let value: Int }

enum Scope {
  @TaskLocal static var value = 0
}

/// It depends on the order of the values.
func fold(_ values: [Int]) -> Int { values.reduce(7) { $0 &* 31 &+ $1 } }

@MainActor
func onMainActor(_ values: [Int]) async -> Int {
  var seen: [Int] = []
  let tasks = values.map { value in Task { seen.append(value) } }
  for task in tasks { await task.value }
  return fold(seen)
}

func afterCancellation(_ part: Dice, _ depth: Int) async -> Int {
  let sleeper = Task { try await Task.sleep(for: .seconds(3_600)) }
  let value = await evaluate(part, depth)
  sleeper.cancel()
  return (try? await sleeper.value) == nil ? value : -1
}

func afterFailure(_ part: Dice, _ depth: Int) async -> Int {
  do {
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask { try await Task.sleep(nanoseconds: 1 << 50) }
      group.addTask { throw Stop(value: await evaluate(part, depth)) }
      try await group.next()
    }
    return -1
  } catch {
    return (error as? Stop)?.value ?? -2
  }
}

func throughStream(_ parts: [Dice], _ depth: Int) async -> Int {
  let (stream, input) = AsyncStream.makeStream(of: Int.self)
  Task {
    for part in parts { input.yield(await evaluate(part, depth)) }
    input.finish()
  }
  return fold(await stream.reduce([]) { $0 + [$1] })
}

func evaluate(_ given: Dice, _ level: Int) async -> Int {
  var dice = given
  let parts = (0..<2 + dice.draw(2)).map { _ in dice.split() }
  let value = dice.draw(1_000)
  let depth = level - 1
  switch level == 0 ? dice.draw(3) : 3 + dice.draw(9) {
  case 0: await Task.yield()
  case 1: try? await Task.sleep(for: .microseconds(value))
  case 2:
    let queue = value % 2 == 0 ? DispatchQueue.main : .global()
    return await withCheckedContinuation { rest in queue.async { rest.resume(returning: value) } }
  case 3:
    let counter = Counter()
    await withDiscardingTaskGroup { group in
      for part in parts { group.addTask { await counter.add(evaluate(part, depth)) } }
    }
    return await counter.total
  case 4:
    async let first = evaluate(parts[0], depth)
    async let second = evaluate(parts[1], depth)
    return await fold([first, second])
  case 5: return await Task { await evaluate(parts[0], depth) }.value
  case 6: return await Task.detached { await evaluate(parts[0], depth) }.value
  case 7: return await Scope.$value.withValue(value) { await evaluate(parts[0], depth) }
  case 8: return await afterCancellation(parts[0], depth)
  case 9: return await afterFailure(parts[0], depth)
  case 10: return await throughStream(parts, depth)
  default: return await onMainActor([value, evaluate(parts[0], depth), 1, 2])
  }
  return value &+ Scope.value
}

func printResults(count: Int) async {
  for seed in 0..<count { print("result", seed, await evaluate(Dice(state: UInt64(seed)), 4)) }
}
