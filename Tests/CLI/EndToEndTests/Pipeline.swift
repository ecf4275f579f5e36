import Foundation
import ProgramKit
import TerminalKit
import Testing

/// A served cluster and a way to run shell commands against it.
struct Pipeline {
    let home: Home
    let server: TerminalSession
    private let environment: [String: String]

    init(in home: Home, options: [String] = []) throws {
        self.home = home
        let socket = "unix://\(home.directory.path)/engine.sock"
        server = try Skep.start(["serve", "--listen", socket] + options, in: home)
        try server.see("Press Ctrl-C to stop")
        let directory = URL(filePath: Skep.binary).deletingLastPathComponent().path
        var environment = home.environment
        environment["PATH"] = "\(directory):/usr/bin:/bin"
        environment["DOCKER_HOST"] = socket
        self.environment = environment
    }

    func run(_ line: String) throws -> Command.Output {
        try Command(
            ["/bin/sh", "-c", line],
            environment: environment,
            directory: home.directory.path
        ).runHere()
    }

    /// Runs a command that must succeed.
    @discardableResult
    func output(of line: String) throws -> String {
        let result = try run(line)
        try #require(result.code == 0, "\(line): \(result.errors)")
        return result.output
    }

    func get(_ path: String) throws -> String {
        try output(of: "curl -fsS --unix-socket engine.sock http://localhost\(path)")
    }

    func end() throws {
        try server.type("^c")
        _ = try server.waitForEnd()
    }
}
