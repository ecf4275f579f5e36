import Testing

/// Checks that each feature of the console is registered and owns its state.
@Suite struct FeatureTests {
    @Test func `every feature receives events and is the only writer of its state`() throws {
        let files = try TidyTests.sources(of: "Console")
        let registry = try #require(files.first { $0.path == "Console/ConsoleFeature.swift" }).text
        var count = 0
        for (file, text) in files where text.contains(": ConsoleFeature {") {
            let feature = try #require(text.firstMatch(of: /struct (\w+): ConsoleFeature \{/))
            count += 1
            #expect(registry.contains("\(feature.1).self"), "add \(feature.1) to the features")
            let lines = text[feature.range.upperBound...].split(separator: "\n").prefix {
                $0 != "}"
            }
            for line in lines where line.hasPrefix("    var ") && !line.contains("{") {
                Issue.record("\(file) must declare this fileprivate(set): \(line)")
            }
        }
        #expect(count >= 20)
    }
}
