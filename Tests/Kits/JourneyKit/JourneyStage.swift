import Foundation
import ProgramKit
import TerminalKit

/// The environment in which a script runs: a binary and a temporary directory.
package final class JourneyStage {
    package let directory: String
    let binary: String
    let environment: [String: String]
    private let copyCluster: (String) throws -> Void

    /// - Parameters:
    ///   - binary: The path of the `skep` binary.
    ///   - cluster: Copies the idle demo cluster, before its update, into a directory.
    /// - Throws: An error if the directory cannot be created.
    package init(binary: String, cluster: @escaping (String) throws -> Void) throws {
        self.binary = binary
        copyCluster = cluster
        // The path is short because socket paths have a length limit.
        directory = "/tmp/skep-j" + String(UInt32.random(in: 0...UInt32.max), radix: 36)
        try FileManager.default.createDirectory(
            atPath: directory,
            withIntermediateDirectories: false,
            attributes: [.posixPermissions: 0o700]
        )
        environment = [
            "HOME": directory, "PATH": "/usr/local/bin:/usr/bin:/bin", "TERM": "xterm-256color",
            "LANG": "C.UTF-8", "XDG_STATE_HOME": directory + "/state",
            "XDG_CONFIG_HOME": directory + "/config", "SWIFT_BACKTRACE": "enable=no",
        ]
    }

    deinit { try? FileManager.default.removeItem(atPath: directory) }

    /// Replaces `$DIR` with the directory's path.
    func resolved(_ text: String) -> String {
        text.split(separator: "$DIR", omittingEmptySubsequences: false).joined(separator: directory)
    }

    func resolved(_ arguments: [String]) -> [String] { arguments.map { resolved($0) } }

    func putCluster(into path: String) throws { try copyCluster(path) }

    func write(_ text: String, to name: String) throws {
        try text.write(toFile: directory + "/" + name, atomically: true, encoding: .utf8)
    }

    func program(_ arguments: [String]) -> PseudoTerminal.Program {
        PseudoTerminal.Program(
            path: binary,
            arguments: arguments,
            environment: environment,
            directory: directory
        )
    }

    /// The path of the Docker CLI, or `nil` if it is not installed.
    package static let docker: String? = ["/usr/local/bin/docker", "/usr/bin/docker"].first {
        FileManager.default.isExecutableFile(atPath: $0)
    }

    /// Runs a Docker command against an engine.
    ///
    /// - Returns: The combined stdout and stderr, and the exit code.
    func docker(_ arguments: [String], at host: String) throws -> (text: String, code: Int32) {
        guard let docker = Self.docker else {
            throw JourneyError("the docker command is not installed")
        }
        let result = try Command([docker, "--host", host] + arguments, environment: environment)
            .runHere(mergesErrors: true)
        return (result.output, result.code)
    }
}

/// An error that stops a running script.
package struct JourneyError: Error, CustomStringConvertible {
    package let description: String
    init(_ description: String) { self.description = description }
}
