/// Phrases of the JSON and of stored results, which must not change, with the words that reports
/// print in their place.
private let printedPhrases: [(stored: String, printed: String)] = [
  // The limits and premises of a search.
  ("could have fired more often", "fired only as often as the bound allows"),
  (
    "a client could have sent more requests",
    "clients sent only as many requests as the bound allows"
  ),
  (
    "a crashed node restarts while the budget lasts",
    "a crashed node always restarts while the budget lasts"
  ),
  ("a run follows one schedule for", "only one schedule was tried, for"),
  ("nor what follows it on an ordered link", "nor any later message on its ordered link"),
  (
    "no input came while its node had a write in flight",
    "no input reached a node with a write in flight"
  ),
  ("came only when it had an effect at once", "arrived only if the receiver acted on it at once"),
  (
    "a limit has cut a run before the formula was settled",
    "a limit ended a run before the formula was decided"
  ),
  (
    "description of its state is complete",
    "description of its state is complete (a global or an omitted field can hide a bug)"
  ),
  ("a sample of merged states agrees", "only a sample of merged states was tested for this"),
  // The meaning of a property.
  ("requires: A lemma: ", "requires: "),
  // The fault model.
  (": any Byzantine", ": any number Byzantine"),
  (": any dead", ": any number dead"),
  ("more Byzantine ", "too many Byzantine "),
  ("more dead ", "too many dead "),
  // The cause of a stall.
  ("without the death of", "without the permanent crash of"),
  ("is no bug, a formula can excuse it by", "is acceptable, your formula can allow for it with"),
  ("may die, write", "may crash permanently, write"),
  // The reasons why a hunt leaves something out.
  ("it is no Byzantine program", "the system is not a server with a Byzantine fault model"),
  ("the scenario draws nothing", "the scenario has no random fields"),
  ("those nodes do not recover", "the fault model does not let those nodes restart"),
  ("progress is due from then on", "the system must make progress from then on"),
]

extension String {
  /// This stored sentence in the words that reports print.
  var reworded: String {
    var text = self
    for phrase in printedPhrases { text = text.replacing(phrase.stored, with: phrase.printed) }
    return text
  }
}
