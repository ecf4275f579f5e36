import Basics
import Localization
import Testing

@testable import Console
@testable import Reports

struct LineTests {
    @Test func `truncates a line once, even if a wide character leaves a column free`() {
        let line: Line = [Span("◐ "), Span("목표"), Span(" ✔ web")]
        #expect(line.truncated(toWidth: 5).text == "◐ 목…")
        #expect(line.truncated(toWidth: 6).text == "◐ 목…")
        #expect(line.truncated(toWidth: 12).text == "◐ 목표 ✔ web")
    }
}
