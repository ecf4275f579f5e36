import Foundation
import TerminalKit

/// The demo cluster, saved before its update starts, for tests to copy.
package final class DemoTemplate {
    private let stage: JourneyStage

    /// Opens the demo once and quits.
    ///
    /// - Throws: An error if the demo cannot be opened.
    package init(binary: String) throws {
        stage = try JourneyStage(binary: binary) { _ in }
        let session = try TerminalSession(
            stage.program(["demo", "--seed", "7", "--state", stage.directory + "/cluster"]),
            columns: 120,
            rows: 40
        )
        try session.see("node1")
        try session.leave()
    }

    package func copy(to path: String) throws {
        try FileManager.default.copyItem(atPath: stage.directory + "/cluster", toPath: path)
    }
}

extension Journey {
    /// Whether the journey requires the Docker CLI.
    package var needsDocker: Bool {
        steps.contains {
            if case .docker = $0.action { return true }
            return false
        }
    }
}
