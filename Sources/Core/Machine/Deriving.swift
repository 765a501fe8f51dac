/// Derives a type's canonical encoding and decoding.
///
/// A struct is encoded as its stored properties in order, except constants such as `let x = 1`. An
/// enum is encoded as its case index (`u8`), then the associated values. If decoding must validate
/// values, write both methods by hand.
@attached(extension, names: named(encode(into:)), named(init(decoding:)))
public macro Canonical() =
  #externalMacro(module: "DerivingMacros", type: "CanonicalMacro")

/// Derives the names of an enum's cases, for traces, reports and schedules.
///
/// An enum named `Message` also gets `view` and `slot` from associated values with these labels.
///
/// - Parameter names: One name per case, in order. The default is the names of the cases.
@attached(extension, names: named(labels), named(label), named(view), named(slot))
public macro Labelled(_ names: String...) =
  #externalMacro(module: "DerivingMacros", type: "LabelledMacro")
