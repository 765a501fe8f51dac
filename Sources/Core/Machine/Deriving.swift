public import Determinism

/// Writes the canonical bytes of a type, and reads them: the stored properties of a struct in their order; the number of an
/// enumeration's case, from 0, as `u8`, and its values.
///
/// Properties that a declaration fixes (`let x = 1`) are left out. A type whose decoder has to refuse something writes its
/// pair by hand.
///
/// - Parameter simplifying: Encodes the struct's `simplified(writer.omissions)` in its place.
@attached(extension, names: named(encode(into:)), named(init(decoding:)))
public macro Canonical(simplifying: Bool = false) =
  #externalMacro(module: "DerivingMacros", type: "CanonicalMacro")

/// Marks a property that ``Canonical()`` omits when the model checker does not need it to
/// distinguish states.
@attached(peer)
public macro Omissible(_ condition: Omissions) =
  #externalMacro(module: "DerivingMacros", type: "OmissibleMacro")

/// Gives the cases of an enumeration the names that traces, reports and schedules call them by.
///
/// An enumeration called `Message` also gets its `view` and `slot` from the values with these labels.
///
/// - Parameter names: One for each case, in their order; the names of the cases themselves if there are none.
@attached(extension, names: named(labels), named(label), named(view), named(slot))
public macro Labelled(_ names: String...) =
  #externalMacro(module: "DerivingMacros", type: "LabelledMacro")
