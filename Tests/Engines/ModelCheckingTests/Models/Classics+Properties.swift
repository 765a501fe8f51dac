import NocturneClassics
import NocturneModelChecking

extension TwoPhaseCommit {
  static let checked = TwoPhaseCommit(managers: 3).stateProperties
}

extension Paxos {
  static let checked = Paxos().stateProperties
}
