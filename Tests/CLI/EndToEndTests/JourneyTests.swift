import Foundation
import JourneyKit
import SuiteKit
import Testing

extension EndToEndTests {
    /// Runs each script in `Tests/Journeys/` in a terminal.
    @Suite struct JourneyTests {
        private static let directory = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../Journeys").standardized

        /// The scripts that `make test` plays, which need no Docker CLI.
        static let quick = ["failed-update.journey", "safe-drain.journey", "stack.journey"]
        static let others =
            ((try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? [])
            .filter { $0.hasSuffix(".journey") && !quick.contains($0) }.sorted()

        @Suite(.optIn(.quick)) struct Quick {
            @Test(arguments: JourneyTests.quick)
            func `each journey runs as scripted`(name: String) throws {
                try JourneyTests().play(name)
            }
        }

        @Test(arguments: others)
        func `each journey runs as scripted`(name: String) throws { try play(name) }

        private func play(_ name: String) throws {
            let text = try String(contentsOf: Self.directory.appending(path: name), encoding: .utf8)
            let journey = try JourneyReader.read(text)
            let stage = try JourneyStage(binary: Skep.binary) { path in
                try Skep.copyQuietCluster(to: path)
            }
            try JourneyPlayer(journey, on: stage).play()
        }

        @Test func `a failed script reports the line, the expected text and the actual screen`()
            throws
        {
            let journey = try JourneyReader.read(
                "# t\nstart --version\nend 0\nexpect \"skep 0.\"\nexpect \"nothing of the kind\"\n"
            )
            let stage = try JourneyStage(binary: Skep.binary) { _ in }
            let error = #expect(throws: JourneyError.self) {
                try JourneyPlayer(journey, on: stage).play()
            }
            #expect(error?.description.contains("line 5") == true)
            #expect(error?.description.contains("nothing of the kind") == true)
            #expect(error?.description.contains(#/skep \d+\.\d+/#) == true)
        }
    }
}
