public import Diagnostics

extension ScenarioDiagnostic {
  /// The text that `nocturne explain` prints. A test checks that every code has one.
  public var explanation: Explanation {
    guard let entry = Self.entries.first(where: { $0.code == self }) else {
      preconditionFailure("\(rawValue) has no explanation")
    }
    return entry.explanation
  }

  static let entries: [(code: ScenarioDiagnostic, explanation: Explanation)] =
    [
      syntaxExplanations, fieldExplanations, nameExplanations, caseExplanations,
      validationExplanations,
    ].joined().map { ($0, $1) }

  private static let syntaxExplanations: KeyValuePairs<Self, Explanation> = [
    .fileTooLarge: Explanation(
      "The file is larger than 1 MiB",
      "Scenario files and recorded commands are normally far smaller. Check that the path "
        + "names the right file.",
      example: "nocturne run results/trace.bin"),
    .notUTF8: Explanation(
      "The file is not UTF-8",
      "Scenario files are text in UTF-8. Save the file in that encoding; the place shown is the "
        + "first byte that does not fit.",
      example: "about: caf\\xe9"),
    .controlCharacter: Explanation(
      "The file holds a control character",
      "The only control characters allowed are tab, newline and carriage return. Others are"
        + " invisible and can change a value.",
      example: "name: noc\\x00happy"),
    .yamlSyntax: Explanation(
      "The file is not YAML 1.2",
      "The structure cannot be read: a bracket or quote is open, the indentation changes within "
        + "a mapping, a tab indents, or the space after a colon is missing. A value that begins "
        + "with one of > | & * ! % @ or with a quote needs quotes around it.",
      example: "links:\n  all: {delay: 25 ms\n\n# mended\nlinks:\n  all: {delay: 25 ms}"),
    .yamlAlias: Explanation(
      "Anchors and aliases are not allowed",
      "YAML can name a value with & and repeat it with *. Scenarios do that with let: instead, "
        + "so that the name can be swept and set from the command line.",
      example: "delay: &d 25 ms\n\n# mended\nlet: {d: 25 ms}\n… delay: $d"),
    .yamlTag: Explanation(
      "YAML tags are not allowed",
      "A tag such as !!int sets a value's type. In a scenario, the field determines the "
        + "type.",
      example: "n: !!int 4\n\n# mended\nn: 4"),
    .severalDocuments: Explanation(
      "A file holds one scenario",
      "A line with three dashes begins another document. Use one file for each scenario, or "
        + "cases: for variations of one.",
      example: "name: a\n---\nname: b"),
    .duplicateKey: Explanation(
      "A field is given twice", "A duplicate key is ambiguous. Remove one of the two.",
      example: "n: 4\nf: 1\nn: 7"),
    .keyNotText: Explanation(
      "The key of a mapping is not a text",
      "YAML allows lists and mappings as keys, but scenarios do not. An extra brace is a "
        + "common cause.",
      example: "{[a, b]: 1}"),
    .tooDeep: Explanation(
      "Values are nested too deeply",
      "No field needs more than ten levels; the limit is 64, with the values of let: in their "
        + "places.", example: "[[[[[[[[[[ … ]]]]]]]]]]"),
    .tooLarge: Explanation(
      "A size limit is exceeded",
      "A file may hold 200,000 values, and let: variables may expand to as many again. A "
        + "list may hold 10,000 items, and a schedule 100,000 steps. Split the scenario, or "
        + "generate the cases with sweep:.",
      example: "crashes: [ … 20,000 items … ]"),
  ]

  private static let fieldExplanations: KeyValuePairs<Self, Explanation> = [
    .unknownField: Explanation(
      "A mapping has no field of this name",
      "The hint lists the fields that are known here. The indentation decides to which mapping a "
        + "line belongs.",
      example: "client: {count: 2}\n\n# mended\nclients: {count: 2}"),
    .missingField: Explanation(
      "A field that must be given is missing",
      "Most fields have a default; this one has none, because no value would be right for all.",
      example: "crashes:\n  - {node: replica 0}\n\n# mended\ncrashes:\n"
        + "  - {node: replica 0, at: 2 s}"),
    .missingValue: Explanation(
      "A field is given without a value",
      "An empty value, ~ and null all mean nothing. Leave the whole field out to get its default.",
      example: "n:\n\n# mended\nn: 4"),
    .wrongShape: Explanation(
      "A value has the wrong shape for its field",
      "The value is a scalar where a list or mapping is expected, or the reverse.",
      example: "clients: 5\n\n# mended\nclients: {count: 5}"),
    .badValue: Explanation(
      "A value is invalid for its field", "The hint shows how a value is written.",
      example: "duration: soon\n\n# mended\nduration: 60 s"),
    .badUnit: Explanation(
      "A unit is missing or unknown",
      "Every duration, size, rate and probability needs a unit: 25 ms, 500 B, 200/s, 0.5 %.",
      example: "delay: 25\n\n# mended\ndelay: 25 ms"),
    .notWhole: Explanation(
      "A value is finer than its field's resolution",
      "Time runs in whole microseconds, sizes in bytes, and so on; nothing is rounded, so what is "
        + "written is what runs.",
      example: "delay: 1.5 us\n\n# mended\ndelay: 2 us"),
    .outOfRange: Explanation(
      "A value is outside of what its field allows",
      "The hint says what is allowed.", example: "loss: 120 %\n\n# mended\nloss: 20 %"),
    .badName: Explanation(
      "A text cannot be a name",
      "Names appear in field paths, file names and commands. A name has at most 64 letters, "
        + "digits, '-' and '_', and begins with a letter; a name under let: is not also a field.",
      example: "name: my scenario!\n\n# mended\nname: my-scenario"),
    .unknownWord: Explanation(
      "The field does not accept this word",
      "The field takes one of a few words; the hint lists them.",
      example: "crypto: fast\n\n# mended\ncrypto: ideal"),
    .noEffect: Explanation(
      "A field would not change the run",
      "The system does not implement it, it needs another field, or a later value replaces it.",
      example: "load: {think: 5 ms}\n\n# mended\nload: {model: closed, think: 5 ms}"),
    .conflictingFields: Explanation(
      "Two fields exclude each other",
      "The fields set the same thing in two ways, or cannot be combined.",
      example: "load: {rate: 200/s, every: 1 s}\n\n# mended\nload: {rate: 200/s}"),
  ]
}
