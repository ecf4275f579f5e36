import Foundation
import ProgramKit

/// A simulated cluster served by the skep binary, with helpers that run commands against it.
final class ServedSwarm: Sendable {
    private let directory: ScratchDirectory
    private let server: ChildProcess
    private let environment: [String: String]

    /// Serves a new cluster with the given number of nodes, and returns once it is ready.
    convenience init(nodes: Int, managers: Int, flags: [String] = []) async throws {
        try await self.init(
            ["serve", "--nodes", "\(nodes)", "--managers", "\(managers)", "--seed", "7"] + flags
        )
    }

    /// Serves a cluster whose replicas are processes.
    ///
    /// Call ``removeLocalCluster()`` to stop them.
    convenience init(localNodes: Int) async throws {
        try await self.init(["local", "--plain", "--nodes", "\(localNodes)"])
    }

    func removeLocalCluster() async {
        server.end()
        _ = try? await Command(
            [
                Installed.skep, "local", "down", "--accept", "data", "--state",
                directory.path + "/cluster",
            ],
            environment: environment
        ).run()
    }

    private init(_ arguments: [String]) async throws {
        directory = try ScratchDirectory("upkeep")
        environment = [
            "HOME": directory.path, "PATH": "/usr/local/bin:/usr/bin:/bin",
            "XDG_STATE_HOME": directory.path + "/state",
            // A misplaced --host must not direct a test to the local Docker engine.
            "DOCKER_HOST": "unix://\(directory.path)/s",
        ]
        let nothing = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer { close(nothing) }
        let socket = directory.path + "/s"
        server = try ChildProcess.start(
            [Installed.skep] + arguments + [
                "--state", directory.path + "/cluster", "--listen", "unix://\(socket)",
            ],
            environment: environment,
            streams: .init(input: nothing, output: nothing, errors: nothing)
        )
        try await wait(for: "the engine's socket") { access(socket, F_OK) == 0 }
    }

    deinit { server.end() }

    func wait(for event: String, _ condition: () async throws -> Bool) async throws {
        try await Wait.polling(for: event, every: .milliseconds(50), until: condition)
    }

    /// Starts a command that runs until it is terminated, and writes its stdout to an existing file.
    func start(_ arguments: [String], output path: String = "/dev/null") throws -> ChildProcess {
        let (nothing, output) = (
            open("/dev/null", O_RDWR | O_CLOEXEC), open(path, O_WRONLY | O_CLOEXEC)
        )
        defer { for descriptor in [nothing, output] { close(descriptor) } }
        return try ChildProcess.start(
            [Installed.skep] + arguments + ["--host", "unix://\(directory.path)/s"],
            environment: environment,
            streams: .init(input: nothing, output: output, errors: nothing)
        )
    }

    var address: String { "unix://\(directory.path)/s" }

    /// Replaces the user's `config.yml`.
    func configure(_ text: String) throws {
        try FileManager.default.createDirectory(
            atPath: directory.path + "/.config/skep",
            withIntermediateDirectories: true
        )
        _ = try write(text, to: ".config/skep/config.yml")
    }

    /// Writes a file next to the cluster and returns its path.
    func write(_ text: String, to name: String) throws -> String {
        let path = "\(directory.path)/\(name)"
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        return path
    }

    /// Runs a skep command against the cluster.
    func skep(_ arguments: String...) async throws -> Command.Output { try await skep(arguments) }

    /// Runs a skep command against the cluster, optionally through a wrapper command.
    func skep(_ arguments: [String], by starter: [String] = [], at host: String? = nil) async throws
        -> Command.Output
    {
        let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
        let target = ["--host", host ?? address]
        return try await Command(
            starter + [Installed.skep] + arguments[..<end] + target + arguments[end...],
            environment: environment
        ).run()
    }
}
