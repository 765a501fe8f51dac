import Determinism

/// Rewrites formulas in negation normal form into equivalent formulas with smaller automata.
///
/// - Source: Duret-Lutz, *Spot's Temporal Logic Formulas* (tl.pdf, version 2.12), §5.4; Somenzi and
///   Bloem, *Efficient Büchi automata from LTL formulae* (CAV 2000).
struct Simplifier {
  var store: FormulaStore
  private var simplified = LookupTable<UInt64, FormulaID>()
  private var classCache = LookupTable<UInt64, FormulaStore.SyntacticClasses>()
  private var steps = 0

  init(_ store: FormulaStore) { self.store = store }

  mutating func simplify(_ formula: FormulaID) -> FormulaID {
    let key = UInt64(formula.index) + 1
    if let known = simplified[key] { return known }
    let op = store.topOperator(formula)
    let result: FormulaID
    switch op {
    case .true, .false, .atom, .not: result = formula
    default:
      let parts = Array(store.operands(formula)).map { simplify($0) }
      let built = applyRewriteRules(op, parts)
      // Simplify the rewritten formula again. The step limit guarantees termination.
      steps += 1
      result = built == formula || steps > 20_000 ? built : simplify(built)
    }
    simplified.insert(key, result)
    return result
  }

  mutating func syntacticClasses(_ formula: FormulaID) -> FormulaStore.SyntacticClasses {
    let key = UInt64(formula.index) + 1
    if let known = classCache[key] { return known }
    let op = store.topOperator(formula)
    let parts = Array(store.operands(formula)).map { syntacticClasses($0) }
    let result = store.syntacticClasses(op, parts)
    classCache.insert(key, result)
    return result
  }

  // MARK: Rewrite rules

  func topOperator(_ id: FormulaID) -> Operator { store.topOperator(id) }

  mutating func makeFormula(_ op: Operator, _ parts: FormulaID...) -> FormulaID {
    store.makeSimplified(op, parts)
  }

  /// Applies the operator's rewrite rules to operands that are already simplified.
  private mutating func applyRewriteRules(_ op: Operator, _ parts: [FormulaID]) -> FormulaID {
    switch op {
    case .and: return simplifyAndOr(parts, .and, always: .always, eventually: .eventually)
    case .or: return simplifyAndOr(parts, .or, always: .eventually, eventually: .always)
    case .next:
      return syntacticClasses(parts[0]).isPrefixIndependent
        ? parts[0] : makeFormula(.next, parts[0])
    case .eventually: return simplifyEventually(parts[0])
    case .always: return simplifyAlways(parts[0])
    default: return simplifyBinaryTemporal(op, parts[0], parts[1])
    }
  }

  private mutating func simplifyEventually(_ part: FormulaID) -> FormulaID {
    if syntacticClasses(part).isEventual { return part }
    switch topOperator(part) {
    case .next: return makeFormula(.next, makeFormula(.eventually, store.leftOperand(part)))
    case .until: return makeFormula(.eventually, store.rightOperand(part))
    case .strongRelease:
      return makeFormula(
        .eventually, makeFormula(.and, store.leftOperand(part), store.rightOperand(part)))
    case .or:
      return removeRedundantInnerFOrG(.or, .eventually, part)
    case .and:
      return hoistPrefixIndependent(.and, .eventually, part)
    case .always:
      return simplifyGFOrFG(.always, .and, .eventually, .or, part)
    default: return makeFormula(.eventually, part)
    }
  }

  private mutating func simplifyAlways(_ part: FormulaID) -> FormulaID {
    if syntacticClasses(part).isUniversal { return part }
    switch topOperator(part) {
    case .next: return makeFormula(.next, makeFormula(.always, store.leftOperand(part)))
    case .release: return makeFormula(.always, store.rightOperand(part))
    case .weakUntil:
      return makeFormula(
        .always, makeFormula(.or, store.leftOperand(part), store.rightOperand(part)))
    case .and: return removeRedundantInnerFOrG(.and, .always, part)
    case .or: return hoistPrefixIndependent(.or, .always, part)
    case .eventually: return simplifyGFOrFG(.eventually, .or, .always, .and, part)
    default: return makeFormula(.always, part)
    }
  }

  /// Rewrites `F (p | F q)` to `F (p | q)`, and dually for `G`.
  private mutating func removeRedundantInnerFOrG(
    _ connective: Operator, _ outer: Operator, _ part: FormulaID
  ) -> FormulaID {
    var (within, hoisted): ([FormulaID], [FormulaID]) = ([], [])
    for operand in Array(store.operands(part)) {
      if topOperator(operand) == outer {
        within.append(store.leftOperand(operand))
      } else if syntacticClasses(operand).isPrefixIndependent {
        hoisted.append(operand)
      } else if outer == .always, syntacticClasses(operand).isEventual {
        // If p is equivalent to `F p`, then `G p` is constant along a run, and can be split off.
        hoisted.append(makeFormula(.always, operand))
      } else {
        within.append(operand)
      }
    }
    // Keep all disjuncts under one `F`: for `F (G p | G F q)` this saves a state.
    if outer == .eventually {
      let alone = store.makeSimplified(.or, within)
      let inner = makeFormula(outer, alone)
      (within, hoisted) = ([alone] + hoisted.filter { !implies($0, inner) }, [])
    }
    let inner = makeFormula(outer, store.makeSimplified(connective, within))
    return store.makeSimplified(connective, hoisted + [inner])
  }

  /// Rewrites `F (p & q)` to `F p & q` if q is constant along a run, and dually for `G`.
  private mutating func hoistPrefixIndependent(
    _ connective: Operator, _ outer: Operator, _ part: FormulaID
  ) -> FormulaID {
    let operands = Array(store.operands(part))
    let hoisted = operands.filter { syntacticClasses($0).isPrefixIndependent }
    let within = operands.filter { !syntacticClasses($0).isPrefixIndependent }
    if hoisted.isEmpty {
      return splitOnPrefixIndependent(connective, outer, within) ?? makeFormula(outer, part)
    }
    let inner = makeFormula(outer, store.makeSimplified(connective, within))
    return store.makeSimplified(connective, hoisted + [inner])
  }

  /// Rewrites `G (p | q & r)` to `G p | q & G (p | r)` if q is constant along a run, and dually for
  /// `F`.
  private mutating func splitOnPrefixIndependent(
    _ connective: Operator, _ outer: Operator, _ operands: [FormulaID]
  ) -> FormulaID? {
    let other: Operator = connective == .or ? .and : .or
    for (index, operand) in operands.enumerated() where topOperator(operand) == other {
      let parts = Array(store.operands(operand))
      let hoisted = parts.filter { syntacticClasses($0).isPrefixIndependent }
      if hoisted.isEmpty { continue }
      var rest = operands
      rest.remove(at: index)
      let without = store.makeSimplified(other, parts.filter { !hoisted.contains($0) })
      let whole = makeFormula(
        outer, store.makeSimplified(connective, rest + [without]))
      let alone = makeFormula(outer, store.makeSimplified(connective, rest))
      return store.makeSimplified(
        connective, [alone, store.makeSimplified(other, hoisted + [whole])])
    }
    return nil
  }

  /// Simplifies under `G F`, and dually under `F G`. `G F (p | X q)` becomes `G F (p | q)`, and `G
  /// F (p & F q)` becomes `G F p & G F q`.
  private mutating func simplifyGFOrFG(
    _ inner: Operator, _ sum: Operator, _ outer: Operator, _ product: Operator, _ part: FormulaID
  ) -> FormulaID {
    let core = store.leftOperand(part)
    if topOperator(core) == sum {
      let operands = Array(store.operands(core)).map { operand in
        [.next, inner].contains(topOperator(operand)) ? store.leftOperand(operand) : operand
      }
      return makeFormula(outer, makeFormula(inner, store.makeSimplified(sum, operands)))
    }
    if topOperator(core) == .next {
      return makeFormula(outer, makeFormula(inner, store.leftOperand(core)))
    }
    if topOperator(core) == product {
      var (within, hoisted): ([FormulaID], [FormulaID]) = ([], [])
      for operand in Array(store.operands(core)) {
        let classes = syntacticClasses(operand)
        if inner == .eventually ? classes.isEventual : classes.isUniversal {
          hoisted.append(makeFormula(outer, operand))
        } else {
          within.append(operand)
        }
      }
      if !hoisted.isEmpty {
        let rest = store.makeSimplified(product, within)
        return store.makeSimplified(
          product, hoisted + [makeFormula(outer, makeFormula(inner, rest))])
      }
    }
    return makeFormula(outer, part)
  }
}
