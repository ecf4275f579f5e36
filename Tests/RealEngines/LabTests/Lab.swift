import Foundation
import ProgramKit

/// A real Docker Swarm of three managers and two workers, created once for all tests.
///
/// Its names and network derive from this process's ID, so it can run alongside a user's own lab.
final class Lab: Sendable {
    private static let root = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "../../..").standardized
    private static let script = root.appending(path: "lab/lab.sh").path
    private static let number = Int(ProcessInfo.processInfo.processIdentifier) % 100

    static let fiveNodes = ["m1", "m2", "m3", "w1", "w2"]
    static let threeNodes = ["m1", "w1", "w2"]

    enum Engine: String {
        case installed, current

        /// The engine in `LAB_ENGINE`, or the current one.
        static let chosen =
            ProcessInfo.processInfo.environment["LAB_ENGINE"].flatMap(Engine.init) ?? .current
    }

    let directory: String
    private let engine: Engine
    let nodes: [String]
    private let name: String
    /// The first three bytes of the nodes' addresses.
    private let network: String

    /// The prerequisites that this machine lacks, or an empty string if a lab can start.
    static let lacks: String = {
        let reported = run(script, ["need", "--tls"], within: Lab().variables)
        guard reported.code != 0 else { return "" }
        // Report the skip prominently, because a skipped test proves nothing.
        let message =
            "SKIPPED LabTests: cannot start a real swarm on this machine:\n\(reported.errors)\n"
        FileHandle.standardError.write(Data(message.utf8))
        return reported.errors
    }()

    static let shared: Result<Lab, any Error> = Result {
        let lab = Lab()
        try lab.script("up", "--tls")
        atexit { _ = try? Lab.shared.get().script("down") }
        return lab
    }

    /// Runs a test that destroys its swarm on a lab of its own.
    static func disposable(
        engine: Engine = .chosen,
        nodes: [String] = fiveNodes,
        _ test: (Lab) throws -> Void
    ) throws {
        let lab = Lab(prefix: "skd", network: "10.197.\(number)", engine: engine, nodes: nodes)
        defer { _ = try? lab.script("down") }
        try lab.script("up", "--tls")
        try test(lab)
    }

    private init(
        prefix: String = "skt",
        network: String = "192.168.\(100 + Lab.number)",
        engine: Engine = .chosen,
        nodes: [String] = Lab.fiveNodes
    ) {
        (self.engine, self.nodes) = (engine, nodes)
        directory = "/tmp/\(prefix)-lab-\(ProcessInfo.processInfo.processIdentifier)"
        (name, self.network) = ("\(prefix)\(Self.number)", network)
    }

    private var variables: [String: String] {
        var own = ["LAB_SSHD", "LD_LIBRARY_PATH"].reduce(into: [String: String]()) {
            $0[$1] = ProcessInfo.processInfo.environment[$1]
        }
        own.merge([
            "PATH": "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin", "HOME": "/nonexistent",
            "XDG_CACHE_HOME": directory + "/cache",
            "LAB_STATE": directory, "LAB_NAME": name, "LAB_NET": network,
            "LAB_ENGINE": engine.rawValue, "LAB_NODES": "\(nodes.count)",
        ]) { $1 }
        return own
    }

    func socket(_ node: String) -> String { "unix://\(directory)/\(node)/docker.sock" }

    func tcp(_ node: String) -> String { "tcp://\(address(node)):2376" }

    func address(_ node: String) -> String {
        let index = nodes.firstIndex(of: node) ?? 0
        return "\(network).\(index + 1)"
    }

    /// Returns a directory of certificates.
    ///
    /// The engines accept the `client` certificates. They do not trust a `stranger`, and an
    /// `impostor` does not trust them.
    func certificates(_ whose: String = "client") -> String { "\(directory)/tls/\(whose)" }

    /// Returns the environment variables that make Docker and skep authenticate with TLS.
    func environment(_ whose: String = "client") -> [String: String] {
        ["DOCKER_TLS_VERIFY": "1", "DOCKER_CERT_PATH": certificates(whose)]
    }

    /// Returns the error that stops `skep attach`.
    ///
    /// skep connects first and then fails because it has no terminal.
    func rejection(_ arguments: [String], _ environment: [String: String] = [:]) -> String {
        let base = variables.merging(environment) { $1 }
        let reported = Self.run(Console.binary, ["attach"] + arguments, within: base)
        return "\(reported.code) \(reported.errors)"
    }

    /// Runs a skep subcommand against the first manager.
    func skep(_ arguments: [String]) -> (code: Int32, output: String, errors: String) {
        let own = ["DOCKER_HOST": socket("m1"), "XDG_STATE_HOME": directory + "/state"]
        let environment = variables.merging(own) { $1 }
        return Self.run(Console.binary, arguments, within: environment)
    }

    /// Runs a command line as an operator would, with `docker` and `skep` connected to the first manager.
    @discardableResult
    func shell(_ line: String) throws -> String {
        let environment = tlsVariables.merging(["DOCKER_CONFIG": directory + "/docker"]) { $1 }
        return try Self.succeed(
            "sh",
            ["-ec", #"skep() { "$0" "$@"; }; "# + line, Console.binary],
            within: environment
        )
    }

    /// Runs a skep subcommand over TLS, so that it can reach every node.
    ///
    /// - Returns: The combined stdout and stderr.
    /// - Throws: An error if the exit code is not `code`.
    @discardableResult
    func skepOverTLS(_ arguments: String..., code: Int32 = 0) throws -> String {
        let result = Self.run(Console.binary, arguments, within: tlsVariables)
        let text = result.output + result.errors
        guard result.code == code else {
            throw Problem(description: "\(arguments) exited with \(result.code): \(text)")
        }
        return text
    }

    /// Starts a skep subcommand over TLS, and sends it SIGKILL as soon as a condition holds.
    func killSkep(_ arguments: String..., when condition: () throws -> Bool) throws {
        let null = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer { close(null) }
        let process = try ChildProcess.start(
            [Console.binary] + arguments,
            environment: tlsVariables,
            directory: nil,
            streams: .init(input: null, output: null, errors: null)
        )
        let waited = Result { try wait(for: "the moment to kill skep", condition) }
        kill(process.id, SIGKILL)
        let code = process.wait()
        try waited.get()
        guard code == 128 + SIGKILL else {
            throw Problem(description: "skep exited with \(code) before it was killed")
        }
    }

    private var tlsVariables: [String: String] {
        variables.merging(environment()) { $1 }
            .merging(["DOCKER_HOST": tcp("m1"), "XDG_STATE_HOME": directory + "/state"]) { $1 }
    }

    func wait(for event: String, _ condition: () throws -> Bool) throws {
        try Wait.blocking(for: event, until: condition)
    }

    /// Whether `sshd` is available for reaching a node.
    static let hasSSHD = FileManager.default.isExecutableFile(
        atPath: ProcessInfo.processInfo.environment["LAB_SSHD"] ?? "/usr/sbin/sshd"
    )

    /// Runs the lab's script.
    @discardableResult
    func script(_ arguments: String...) throws -> String {
        try Self.succeed(Self.script, arguments, within: variables)
    }

    /// Runs a Docker command against a node's engine.
    @discardableResult
    func docker(_ node: String, _ arguments: String...) throws -> String {
        try run(on: node, arguments)
    }

    /// Runs a Docker command whose arguments are given as an array.
    func run(on node: String, _ arguments: [String]) throws -> String {
        try Self.succeed(
            "docker",
            ["-H", socket(node)] + arguments,
            within: variables
        )
    }

    /// Creates an overlay network with one service, and waits until its tasks are running.
    func createService(_ name: String, onNetwork network: String, _ flags: String...) throws {
        try docker("m1", "network", "create", "--driver", "overlay", network)
        // The virtual IP needs IPVS, which not every kernel has.
        let options = ["--name", name, "--network", network, "--endpoint-mode", "dnsrr"] + flags
        _ = try run(
            on: "m1",
            ["service", "create", "--detach", "--no-resolve-image"] + options + ["lab/web:1"]
        )
        try skepOverTLS("wait", name)
    }

    /// Creates a Docker context for an engine with the given certificates.
    ///
    /// - Returns: The directory for `DOCKER_CONFIG`.
    func makeContext(_ name: String, for node: String, as whose: String) throws -> String {
        let files = ["ca", "cert", "key"].map { "\($0)=\(certificates(whose))/\($0).pem" }
        let config = "\(directory)/docker-\(name)"
        _ = try Self.succeed(
            "docker",
            [
                "--config", config, "context", "create", name, "--docker",
                (["host=\(tcp(node))"] + files).joined(separator: ","),
            ],
            within: variables
        )
        return config
    }

    /// Returns the non-empty lines that a Docker command prints on a node.
    func lines(_ node: String, _ arguments: String...) -> [String] { lines(node, arguments) }

    func lines(_ node: String, _ arguments: [String]) -> [String] {
        let reported = Self.run(
            "docker",
            ["-H", socket(node)] + arguments,
            within: variables
        )
        return reported.code == 0 ? reported.output.split(separator: "\n").map(String.init) : []
    }

    /// Returns the leader as seen by a node.
    func leader(seenBy node: String = "m1") -> String? {
        lines(node, "node", "ls", "--format", "{{.Hostname}} {{.ManagerStatus}}")
            .first { $0.hasSuffix(" Leader") }?.split(separator: " ").first.map(String.init)
    }

    // MARK: - Programs

    private struct Problem: Error, CustomStringConvertible { let description: String }

    private static func succeed(
        _ program: String,
        _ arguments: [String],
        within environment: [String: String]
    ) throws -> String {
        let reported = run(program, arguments, within: environment)
        guard reported.code == 0 else {
            throw Problem(
                description: "\(program) \(arguments.joined(separator: " ")): \(reported.errors)"
            )
        }
        return reported.output
    }

    private static func run(
        _ program: String,
        _ arguments: [String],
        within environment: [String: String]
    ) -> (code: Int32, output: String, errors: String) {
        // Some waits in the lab's script exceed the default command timeout.
        let command = Command([program] + arguments, environment: environment, timeout: 300)
        do {
            let result = try command.runHere()
            return (result.code, result.output, result.errors)
        } catch {
            return (127, "", "\(error)")
        }
    }
}
