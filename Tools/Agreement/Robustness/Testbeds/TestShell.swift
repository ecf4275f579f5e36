import Foundation
import ProgramKit
import TerminalKit

/// A directory and an environment in which shell commands reach a testbed.
package final class TestShell {
    static let lab = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "../../../../lab").standardized.path

    let testbed: any Testbed
    let relay: EngineRelay
    let environment: [String: String]
    var directory: String { testbed.cluster.directory.path }

    /// Starts a new swarm, on which the command `skep` runs the given binary.
    package init(for scenario: RobustnessScenario, binary: String) throws {
        testbed =
            try scenario.isReal
            ? LabTestbed(nodeCount: scenario.nodeCount)
            : SimulatedTestbed(nodeCount: scenario.nodeCount, seed: scenario.stackSeed)
        let (cluster, directory) = (testbed.cluster, testbed.cluster.directory.path)
        relay = try EngineRelay(
            to: cluster.engine.path,
            in: directory,
            standsInForRegistry: !scenario.isReal
        )
        let path = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
        let own = [
            "HOME": directory, "PATH": "\(directory)/bin:\(path)", "LANG": "C.UTF-8",
            "DOCKER_HOST": "unix://" + relay.path,
        ]
        environment = own.merging(testbed.variables) { $1 }
            .merging(ShopFile.variables(seed: scenario.stackSeed, on: cluster)) { $1 }
        try writeFiles(binary: binary)
    }

    /// The command that gives another shell this directory and environment.
    package var entryCommand: String { ". \(directory)/env.sh" }

    func attachConsole(_ options: [String] = [], columns: Int, rows: Int) throws -> TerminalSession
    {
        // A parallel test's fork can still hold the new script open, which would make an exec fail.
        let program = PseudoTerminal.Program(
            path: "/bin/sh",
            arguments: [directory + "/bin/skep", "attach"] + options,
            environment: environment.merging(["TERM": "xterm-256color"]) { $1 },
            directory: directory
        )
        return try TerminalSession(program, columns: columns, rows: rows)
    }

    package func close() {
        relay.stop()
        testbed.close()
    }

    private func writeFiles(binary: String) throws {
        let nodes = testbed.cluster.nodes.map { "\($0): \"unix://\(testbed.socket(of: $0))\"" }
        let exports = environment.sorted { $0.key < $1.key }.map { "export \($0)='\($1)'\n" }
        let files = [
            "bin/skep": "#!/bin/sh\nexec \(testbed.launcher) '\(binary)' \"$@\"\n",
            "bin/lab.sh": "#!/bin/sh\nexec '\(Self.lab)/lab.sh' \"$@\"\n",
            // skep must never try the addresses of simulated nodes.
            "bin/ssh": "#!/bin/sh\nexit 255\n",
            ".config/skep/config.yml":
                "contexts: {\"unix://\(relay.path)\": {nodes: {\(nodes.joined(separator: ", "))}}}\n",
            "env.sh": exports.joined() + "cd \(directory)\n",
        ]
        let manager = FileManager.default
        for (name, text) in files {
            let file = URL(filePath: "\(directory)/\(name)")
            let parent = file.deletingLastPathComponent()
            try manager.createDirectory(at: parent, withIntermediateDirectories: true)
            try Data(text.utf8).write(to: file)
            if name.hasPrefix("bin/") { chmod(file.path, 0o755) }
        }
        for name in try manager.contentsOfDirectory(atPath: Self.lab + "/shop") {
            try manager.copyItem(atPath: "\(Self.lab)/shop/\(name)", toPath: "\(directory)/\(name)")
        }
    }
}
