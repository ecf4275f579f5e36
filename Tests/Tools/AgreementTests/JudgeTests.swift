@testable import Agreement
import Foundation
import ProgramKit
import Testing

/// Checks the judge against fake skep programs whose behavior is known.
@Suite(.serialized) struct JudgeTests {
    /// Plays a scenario with a script that gets skep's arguments, and can call the real `$skep`.
    private func signatures(
        of script: String,
        in actions: String = "web undo.service after none none cancel"
    ) async throws -> [String] {
        let directory = try ScratchDirectory("judge")
        let path = directory.path + "/skep"
        try Data("#!/bin/sh\nskep=\(Installed.skep)\n\(script)\n".utf8).write(
            to: URL(filePath: path)
        )
        chmod(path, 0o755)
        let scenario = try RobustnessScenario("simulated 1 1; " + actions)
        let result = try await OwnThread.run { ScenarioResult(of: scenario, binary: path) }
        withExtendedLifetime(directory) {}
        #expect(result.errors == [])
        return result.findings.map(\.signature)
    }

    @Test func `refusing everything fails`() async throws {
        #expect(
            try await signatures(of: #"[ "$1" = plan ]"#) == ["G4 no-progress by deploy"]
        )
    }

    @Test func `exiting with 0 without a change fails`() async throws {
        #expect(try await signatures(of: "exit 0") == ["G4 false-success by deploy"])
    }

    @Test func `a refusal that the dry run did not predict fails`() async throws {
        #expect(
            try await signatures(of: #"[ "$1" = plan ] && exit 2; exit 1"#)
                == ["G4 unpredicted-refusal by deploy"]
        )
    }

    @Test func `a history with a deployment that only claims success fails`() async throws {
        #expect(
            try await signatures(of: "exit 0", in: "history deploy") == [
                "G4 false-success by deploy"
            ]
        )
    }

    @Test func `a console that shows nothing fails`() async throws {
        let script = #"[ "$1" = attach ] && exec sleep 600; exec $skep "$@""#
        #expect(
            try await signatures(of: script, in: "history docker-deploy") == [
                "G10 wrong-screen by attach"
            ]
        )
    }
}
