import Basics
import SuiteKit
import Testing

/// A quick, seeded version of `make fuzz-parsers`.
struct MutationTests {
    @Test(arguments: FuzzedParser.allCases)
    func `mutated samples are accepted or rejected without a crash`(parser: FuzzedParser) throws {
        let samples = try parser.samples
        #expect(samples.contains(where: parser.read), "No sample is valid.")
        var random = SeededGenerator(seed: 1)
        for _ in 0..<20 {
            var input = try #require(samples.randomElement(using: &random))
            let start = Int.random(in: 0...input.count, using: &random)
            let range = start..<min(input.count, start + Int.random(in: 0...8, using: &random))
            let replacements: [[UInt8]] = [
                [], [random.next()], Array("9223372036854775807".utf8),
                Array(input[range]) + input[range],
            ]
            input.replaceSubrange(range, with: replacements.randomElement(using: &random) ?? [])
            parser.read(input)
        }
    }

    @Suite(.optIn(.long)) struct Long {
        @Test(
            arguments: [FuzzedParser.record, .backup],
            ["-1", "\(Int64.max)", "\(UInt64.max)"]
        )
        func `any stored number can have an extreme value`(parser: FuzzedParser, value: String)
            throws
        {
            var accepted = 0
            for sample in try parser.samples {
                let text = String(decoding: sample, as: UTF8.self)
                for number in text.matches(of: /(?:^|":|[,=])(-?\d+)/).map(\.1) {
                    let edited = text[..<number.startIndex] + value + text[number.endIndex...]
                    if parser.read(Array(edited.utf8)) { accepted += 1 }
                }
            }
            #expect(accepted > 0)
        }
    }
}
