import NocturneDiagnostics
import Testing

@Suite("Diagnostic registry")
struct DiagnosticRegistryTests {
  let registry = DiagnosticRegistry([SampleDiagnostic.self])

  @Test("Lists every code, sorted by name")
  func complete() {
    #expect(registry.entries.map(\.code) == ["too-salty", "unknown-fault"])
    #expect(registry.explanationText(for: "too-sweet") == nil)
  }

  @Test("A page has the summary, the paragraph and the example")
  func page() {
    #expect(
      registry.explanationText(for: "too-salty") == """
        too-salty: Too much salt

        Mind the sea.

        Example:
            salt: 50 g

            fish: 1

        """)
  }

  @Test("A duplicate code traps")
  func duplicate() async {
    await #expect(processExitsWith: .failure) {
      _ = DiagnosticRegistry([SampleDiagnostic.self, SampleDiagnostic.self])
    }
  }
}
