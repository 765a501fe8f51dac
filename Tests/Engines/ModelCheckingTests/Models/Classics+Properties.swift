import Classics
import ModelChecking

extension TwoPhaseCommit {
  static let checked = TwoPhaseCommit(managers: 3).letterProperties
}

extension Paxos {
  static let checked = Paxos().letterProperties
}
