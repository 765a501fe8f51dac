import NocturneDeterminism
import NocturneModelChecking
import NocturneTemporalLogic

/// Generates random LTL formulas.
struct RandomFormula {
  var store = FormulaStore()
  let names = ["a", "b", "c", "d"]

  mutating func draw(_ size: Int, _ random: inout RandomStream, next: Bool) -> FormulaID {
    func below(_ bound: Int) -> Int { Int(random.randomBelow(UInt64(bound))) }
    if size <= 1 { return store.makeAtom(names[below(names.count)]) }
    let forms = Operator.allCases.filter { form in
      form.arity > 0 && form != .strongNext && form != .weakNext
        && (next || form != .next && form != .previous && form != .weakPrevious)
    }
    let form = forms[below(forms.count)]
    if form.arity == 1 { return store.make(form, draw(size - 1, &random, next: next)) }
    let left = 1 + below(size - 1)
    let first = draw(left, &random, next: next)
    return store.make(form, first, draw(size - left, &random, next: next))
  }

  /// Half of the formulas are arbitrary. The others have the form `!(G F a & G F b)`, to exercise
  /// several acceptance sets.
  mutating func property(_ random: inout RandomStream, next: Bool = true) -> TemporalProperty {
    var formula = draw(2 + Int(random.randomBelow(5)), &random, next: next)
    if random.randomBelow(2) == 0 {
      let recurring = (0..<2).map { _ in
        let goal = draw(1 + Int(random.randomBelow(2)), &random, next: next)
        return store.make(.always, store.make(.eventually, goal))
      }
      formula = store.make(.not, store.make(.and, recurring))
    }
    return TemporalProperty("drawn", formula, in: store)
  }
}
