import Foundation
import Testing

/// Checks that the code uses one name for each concept.
@Suite struct VocabularyTests {
    /// Returns the non-private top-level types that each target declares.
    private static func types() throws -> [String: Set<String>] {
        let form =
            /(package |public |final |indirect |@main )*(struct|class|enum|actor|protocol|typealias) (\w+).*/
        var found: [String: Set<String>] = [:]
        for target in try TidyTests.targets() {
            for (_, text) in try TidyTests.sources(of: target) {
                for line in text.split(separator: "\n") {
                    guard let match = line.wholeMatch(of: form) else { continue }
                    found[String(match.output.3), default: []].insert(target)
                }
            }
        }
        return found
    }

    @Test func `no two targets declare a type with the same name`() throws {
        let types = try Self.types()
        #expect(types.count > 1_000)
        #expect(types.filter { $0.value.count > 1 } == [:])
    }
}
