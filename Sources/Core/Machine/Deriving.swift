/// Derives the names of an enum's cases, for traces, reports and schedules.
///
/// An enum named `Message` also gets `view` and `slot` from associated values with these labels.
///
/// - Parameter names: One name per case, in order. The default is the names of the cases.
@attached(extension, names: named(labels), named(label), named(view), named(slot))
public macro Labelled(_ names: String...) =
  #externalMacro(module: "NocturneDerivingMacros", type: "LabelledMacro")
