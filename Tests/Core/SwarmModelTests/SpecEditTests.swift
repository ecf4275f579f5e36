import SwarmModel
import Testing

/// Tests specs that were edited in an external editor.
struct SpecEditTests {
    @Test(arguments: ["{\n}", "{\n}\n", "{\n}\r\n", "{\n}\n\n"])
    func `ignores a change in trailing line breaks`(text: String) {
        #expect(SpecEdit(before: "{\n}", edited: text).after == "{\n}")
        #expect(SpecEdit(before: "{\n}", edited: "\n").after.isEmpty)
    }
}
