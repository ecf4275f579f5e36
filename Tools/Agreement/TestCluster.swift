import Basics
import Foundation
import ProgramKit
import SwarmModel
import TerminalKit

/// A cluster of one node, or of three managers and two workers, and the skep binary that is tested on it.
package final class TestCluster {
    /// How skep reaches the cluster.
    package enum Kind: String, CaseIterable, Sendable {
        /// Each command runs the simulated cluster itself and forecasts on an exact copy.
        case inProcess = "in process"
        /// Each command connects to `skep serve` and forecasts from its mirror of the cluster.
        case served
        /// Each command connects to a real Docker engine.
        case real
    }

    let kind: Kind
    /// The hostnames, managers first.
    let nodes: [String]
    let engine: EngineSocket
    let directory: ScratchDirectory
    /// The cluster's seconds per second of real time.
    let speed: Int
    private let binary: String
    private let seed: UInt64
    private var server: ChildProcess?

    private static let timeout = Duration.seconds(120)

    /// Creates a simulated cluster.
    init(_ kind: Kind, seed: UInt64, binary: String, nodeCount: Int = 5, speed: Int = 40) throws {
        (self.kind, self.seed, self.binary, self.speed) = (kind, seed, binary, speed)
        directory = try ScratchDirectory("agreement")
        nodes = (1...nodeCount).map { "node\($0)" }
        engine = EngineSocket(path: directory.path + "/engine.sock")
        if kind == .served { try startServer() }
    }

    /// Uses a real swarm through the socket of the third manager.
    package init(realNodes: [String], socket: String, binary: String) throws {
        (kind, seed, self.binary, nodes, speed) = (.real, 0, binary, realNodes, 1)
        directory = try ScratchDirectory("agreement")
        engine = EngineSocket(path: socket)
    }

    deinit { stopServer() }

    /// The manager that the tests connect to.
    var entry: String { nodes.count == 1 ? nodes[0] : nodes[2] }
    var crashingImage: String { kind == .real ? "lab/web:broken" : "lab/web:crash" }

    // MARK: - Running skep

    private var environment: [String: String] {
        [
            "HOME": directory.path, "PATH": "/usr/local/bin:/usr/bin:/bin", "LANG": "C.UTF-8",
            "TERM": "xterm-256color",
        ]
    }

    private var state: [String] { ["--state", directory.path + "/state", "--speed", "\(speed)"] }
    private var listener: [String] { ["--listen", "unix://" + engine.path, "--node", entry] }

    func skep(_ arguments: [String]) throws -> Command.Output {
        let target = kind == .inProcess ? state : ["--host", "unix://" + engine.path]
        return try Command(
            [binary] + arguments + target,
            environment: environment,
            directory: directory.path,
            timeout: 180
        ).runHere()
    }

    /// Opens the console.
    ///
    /// The Engine API is available while it runs.
    func openConsole() throws -> TerminalSession {
        let program = PseudoTerminal.Program(
            path: binary,
            arguments: kind == .inProcess ? state + listener : ["attach", "unix://" + engine.path],
            environment: environment,
            directory: directory.path
        )
        return try TerminalSession(program, columns: 120, rows: 60)
    }

    private func startServer() throws {
        let null = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer { close(null) }
        server = try ChildProcess.start(
            // The timeout ends a server that an interrupted test leaves behind.
            ["timeout", "-k", "30", "20m", binary, "serve", "--seed", "\(seed)"]
                + ["--nodes", "\(nodes.count)", "--listen-all", directory.path]
                + state + listener,
            environment: environment,
            streams: .init(input: null, output: null, errors: null)
        )
        try poll("the Engine API") { try? engine.send("GET", "/_ping") }
    }

    private func stopServer() {
        guard let server else { return }
        kill(server.id, SIGTERM)
        _ = server.wait()
        self.server = nil
    }

    /// Runs `body` while the Engine API is available.
    func withEngine<Value>(_ body: () throws -> Value) throws -> Value {
        guard kind == .inProcess else { return try body() }
        try startServer()
        defer { stopServer() }
        return try body()
    }

    // MARK: - Observing

    /// Waits until `attempt` returns a value.
    @discardableResult
    func poll<Value>(_ subject: String, _ attempt: () throws -> Value?) throws -> Value {
        let deadline = ContinuousClock.now + Self.timeout
        while ContinuousClock.now < deadline {
            if let value = try attempt() { return value }
            Thread.sleep(forTimeInterval: kind == .real ? 0.25 : 0.04)
        }
        throw ProgramError("timed out waiting for \(subject)")
    }

    /// Waits until the stack stops changing, and returns its state.
    func settledState(of stack: String) throws -> ObservedCluster {
        var quietPeriod = QuietPeriod(.seconds(kind == .real ? 1.5 : 6), on: self)
        return try poll("the cluster to converge") {
            var cluster: ObservedCluster?
            let isSettled = quietPeriod.hasElapsed {
                cluster = try? ObservedCluster(stack: stack, at: engine)
                return cluster?.restingState
            }
            return isSettled ? cluster : nil
        }
    }

    var now: WallTime {
        get throws { try engine.get("/info")[path: "SystemTime"].time }
    }

    // MARK: - Preparing

    /// Removes a stack's services, and waits until their tasks have released all resources.
    func remove(stack: String) throws {
        let cluster = try ObservedCluster(stack: stack, at: engine)
        for service in cluster.services { try engine.send("DELETE", "/services/\(service.id)") }
        let running = cluster.services.flatMap(cluster.running).map(\.id)
        try poll("the removal of \(stack)") {
            let tasks = try engine.get("/tasks").elements.map(ObservedCluster.Task.init)
            return tasks.contains { running.contains($0.id) && $0.state == "running" } ? nil : ()
        }
    }

    /// Gives every node its initial role and availability, and labels two nodes if `isLabeled`.
    package func resetNodes(isLabeled: Bool) throws {
        for (index, name) in nodes.enumerated() {
            let labels = isLabeled && [1, 4].contains(index) ? #"{"tier": "db"}"# : "{}"
            let role = index < 3 ? "manager" : "worker"
            let spec = #"{"Role": "\#(role)", "Availability": "active", "Labels": \#(labels)}"#
            try poll("an update of \(name)") {
                try? ObservedCluster(stack: "", at: engine).node(named: name).map {
                    try engine.send(
                        "POST",
                        "/nodes/\($0.id)/update?version=\($0.version)",
                        json: spec
                    )
                }
            }
        }
    }
}
