import Classics
import ModelChecking

extension TwoPhaseCommit {
  static let known = TwoPhaseCommit(managers: 3).letterProperties
}

extension Paxos {
  static let known = Paxos().letterProperties
}
