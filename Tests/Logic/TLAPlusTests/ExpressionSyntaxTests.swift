import NocturneDiagnostics
import NocturneTestScale
import Testing

@testable import NocturneTLAPlus

@Suite("TLA+ expressions")
struct ExpressionSyntaxTests {
  @Test(
    "Operators group by their precedence ranges",
    arguments: [
      ("a + b * c", "(+ a (* b c))"), ("a - b - c", "(- (- a b) c)"),
      ("a - b + c", "(+ (- a b) c)"), ("a + b - c", "(+ a (- b c))"),
      ("-a % b", "(% (-. a) b)"), (#"-a \div b"#, #"(-. (\div a b))"#), ("a - -b", "(- a (-. b))"),
      (#"~a = b /\ c"#, "(and (~ (= a b)) c)"), (#"a /\ b /\ c => d"#, "(=> (and a b c) d)"),
      (#"A \X B \X C"#, "(product A B C)"), (#"(A \X B) \X C"#, "(product (product A B) C)"),
      (#"SUBSET A \ B"#, #"(\ (SUBSET A) B)"#), ("DOMAIN f[x].a", #"(DOMAIN (at (at f x) "a"))"#),
      ("f[x]'[y, z]", "(at (' (at f x)) (tuple y z))"), ("a :> 1 @@ f", "(@@ (:> a 1) f)"),
      (#"1..n \cup S"#, #"(\cup (.. 1 n) S)"#), ("[]<>p => q", "(=> ([] (<> p)) q)"),
      (#"a \oplus b^+"#, "((+) a (^+ b))"),
      ("1 + IF a THEN b ELSE c + 2", "(+ 1 (if a b (+ c 2)))"),
      (#"a /\ name(x, y):: b /\ c"#, "(and a b c)"), ("+(1, 2)", "(+ 1 2)"),
    ])
  func precedence(text: String, expected: String) throws { #expect(try tree(of: text) == expected) }

  @Test(
    "Each construct has its node",
    arguments: [
      (#"{x \in S}"#, #"(set (\in x S))"#), (#"{x \in S : p}"#, "(filter x:S p)"),
      (#"{<<x, y>> \in S : p}"#, "(filter x,y:S p)"),
      (#"{x \in S : y \in T}"#, #"(filter x:S (\in y T))"#),
      (#"{(x \in S) : x \in T}"#, #"(map x:T (\in x S))"#),
      (#"{e : x, y \in S, <<z>> \in T}"#, "(map x:S y:S z:T e)"),
      (#"[x \in S |-> [a |-> 1]]"#, "(function x:S (record a:1))"),
      (#"[x \in S]_v"#, #"(square (\in x S) v)"#),
      ("[[a : S] -> T]", "(functions (records a:S) T)"),
      ("[f EXCEPT ![1].a = @, !.NEW = 2]", #"(except f 1 "a" @ "NEW" 2)"#),
      ("[][A]_<<x, y>>", "([] (square A (tuple x y)))"), ("<><<A>>_I!v", "(<> (angle A I!v))"),
      ("WF_v(A(1))", "(WF (A 1) v)"), ("SF_<<x>>(A)", "(SF A (tuple x))"),
      ("WF_v(p)(A)", "(WF A (v p))"),
      ("I(1)!J!F(<, LAMBDA x, y : x)", "(I 1)!J!(F < (lambda x,y x))"),
      ("CASE a -> 1 [] b -> 2 [] OTHER -> 3", "(case a 1 b 2 3)"),
      (#"\A x, y : \E z \in S : p"#, "(all x y (some z:S p))"), ("CHOOSE x : p", "(choose x p)"),
      (#"LET a == 1 f[x \in S] == a p ** q == p IN a"#, "(let3 a)"), ("T!:", "T"),
      ("Op!2", "(item Op 2)"),
    ])
  func constructs(text: String, expected: String) throws { #expect(try tree(of: text) == expected) }

  @Test(
    "Tokens are read as SANY reads them",
    arguments: [
      (#"<<\b101, \o17, \hfF, 007>>"#, "(tuple 5 15 255 7)"), (#"s\o t"#, #"(\o s t)"#),
      ("1st + _a", "(+ 1st _a)"), (#"S\T"#, #"(\ S T)"#), ("a =< b", "(<= a b)"),
      (#""a\"\\(*""#, #""a"\(*""#), ("a (* (* b *) \\* *) + \\* (*\n c", "(+ a c)"),
      ("∀ x ∈ ℕ : ¬(x ≤ 1) ∧ ⟨x⟩ ≠ y", "(all x:Nat (and (~ (<= x 1)) (# (tuple x) y)))"),
    ])
  func tokens(text: String, expected: String) throws { #expect(try tree(of: text) == expected) }

  @Test(
    "The column of a bullet ends its items",
    arguments: [
      ("/\\ a\n/\\ \\/ b\n   \\/ c\n/\\ d", "(and a (or b c) d)"),
      ("/\\ a\n/\\ b\n=> c", "(=> (and a b) c)"), ("/\\ a\n/\\ b\n => c", "(and a (=> b c))"),
      ("\\/ a\n /\\ b\n\\/ c", "(or (and a b) c)"), ("\\/ a\n/\\ b", "(and (or a) b)"),
      ("/\\ LET a == 1 IN b\n/\\ c", "(and (let1 b) c)"),
      ("/\\ \\E x \\in S : a\n    /\\ b\n/\\ c", "(and (some x:S (and a b)) c)"),
      ("(/\\ a\n /\\ b) = c", "(= (and a b) c)"),
      ("\t/\\ a => b\n        /\\ c", "(and (=> a b) c)"),
      ("¬ ∧ a ⇒ b\n  ∧ c", "(~ (and (=> a b) c))"),
    ])
  func bullets(text: String, expected: String) throws { #expect(try tree(of: text) == expected) }

  @Test(
    "What cannot be evaluated is still parsed",
    arguments: ["1.5", "2147483648", #"\EE x : p"#, "Op!1!2", "Op!(x)!<<", "Op(a)!@"])
  func unsupported(text: String) throws { #expect(try tree(of: text) == "unsupported") }

  @Test(
    "An error has its column and a hint",
    arguments: [
      (#"a /\ b \/ c"#, 8, "parentheses"), ("a = b = c", 7, "parentheses"),
      ("a + b % c", 7, "parentheses"), ("x=<<1>>", 4, "space"), ("IF a THEN b", 12, "ELSE"),
      ("/\\ (a\n+ b)", 1, "bullet"), ("a (* b", 3, "nest"), ("\"a\n\"", 1, "same line"),
      (#""\q""#, 2, "escapes"), ("a ; b", 3, "comment"), ("LAMBDA x : x", 1, "argument"),
    ])
  func errors(text: String, column: Int, hint: String) throws {
    let error = try #require(diagnostics { try tree(of: text) }.first)
    #expect(error.column == column && error.code == "tla-syntax")
    #expect(error.hint?.contains(hint) == true, "\(error)")
  }

  @Test(
    "No input makes a tree too high or too large",
    arguments: [
      ("(", "1", ")", 5_000), ("", "1", " + 1", 5_000), ("", "f", "[1]", 5_000),
      ("~", "a", "", 5_000), ("[a]_", "v", "", 5_000), ("WF_", "v", "(a)", 5_000),
      ("F(", "1", ")", 5_000), ("LET a == ", "1", " IN a", 5_000),
      ("(", "1", String(repeating: " + 1", count: 30) + ")", 30),
      (#"\E a, b \in "#, "S", " : p", 40),
    ])
  func limits(before: String, middle: String, after: String, count: Int) {
    let count = TestScale.count(count, quick: min(count, 300))
    let text =
      String(repeating: before, count: count) + middle + String(repeating: after, count: count)
    #expect(diagnostics { try tree(of: text) }.first?.hint == "move a part into its own definition")
  }

  @Test("A long chain of conjuncts is flat")
  func longChain() throws {
    #expect(try tree(of: "a" + String(repeating: #" /\ a"#, count: 2_000)).count == 4_007)
  }
}
