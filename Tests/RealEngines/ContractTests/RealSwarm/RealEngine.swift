import Basics
import ClusterSession
import Compose
import EngineClient
import Foundation
import Operations
import ProgramKit
import Stacks
import SwarmModel
import Synchronization

@testable import CLI
@testable import Procedures

/// A swarm of real dockerd instances, controlled by Docker and skep through its first manager.
struct RealEngine {
    let lab: Lab
    private let files: ScratchDirectory

    /// Creates a swarm of `nodes` nodes with up to three managers, runs `body` with it, and removes
    /// it completely.
    static func with(
        _ nodes: Int = 1,
        _ body: (RealEngine) async throws -> Void
    ) async throws {
        try await Lab.with(nodes) { lab in
            let engine = RealEngine(lab: lab, files: try ScratchDirectory("swarm"))
            try await engine.docker("swarm init --advertise-addr 192.168.99.1")
            for machine in lab.machines.dropFirst() {
                let role = machine.number <= 3 ? "manager" : "worker"
                let token = try await engine.docker("swarm join-token -q \(role)")
                let joined = try await ShellRun.run(
                    "docker -H unix://\(machine.socket) swarm join --token \(token.filter { !$0.isWhitespace }) "
                        + "--advertise-addr 192.168.99.\(machine.number) 192.168.99.1:2377",
                    environment: Lab.environment
                )
                guard joined.code == 0 else { throw LabError(text: joined.text) }
            }
            try await body(engine)
        }
    }

    private var socket: String { lab.machines[0].socket }

    // MARK: - Docker

    /// Runs a Docker command that must succeed.
    @discardableResult
    func docker(
        _ line: String,
        environment: [String: String] = Lab.environment
    ) async throws -> String {
        let response = try await ShellRun.run(
            "docker -H unix://\(socket) \(line)",
            environment: environment
        )
        guard response.code == 0 else { throw LabError(text: "docker \(line): \(response.text)") }
        return response.text
    }

    /// Writes a stack file.
    func file(_ name: String, _ text: String) throws -> String {
        let path = "\(files.path)/\(name)"
        try Data(text.utf8).write(to: URL(filePath: path))
        return path
    }

    /// Returns whether a command created this file in its working directory.
    func hasFile(_ name: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(files.path)/\(name)")
    }

    /// Deploys with Docker and waits until Docker reports that the services have converged.
    func deployByDocker(_ file: String, as stack: String) async throws {
        try await docker("stack deploy --detach=false -c \(file) \(stack)")
    }

    /// Returns an object as `docker inspect` prints it.
    func inspect(_ kind: String, _ name: String) async throws -> JSONValue {
        let text = try await docker("\(kind) inspect \(name)")
        guard let object = try JSONValue(bytes: Array(text.utf8)).elements.first else {
            throw LabError(text: "\(kind) \(name) not found")
        }
        return object
    }

    /// Returns a service's version, which increases with every change by any client.
    func version(of service: String) async throws -> Int64 {
        try await inspect("service", service)["Version"]?["Index"]?.integer ?? 0
    }

    /// Waits until `count` tasks of a stack are running and returns their IDs.
    func runningTasks(of stack: String, count: Int) async throws -> [String] {
        try await awaited("\(count) running tasks in \(stack)") {
            // Docker returns an error if the stack has no tasks yet.
            let listed = try? await docker(
                "stack ps --no-trunc -f desired-state=running "
                    + "--format '{{.ID}} {{.CurrentState}}' \(stack)"
            )
            let lines = (listed ?? "").split(separator: "\n")
            guard lines.count == count, lines.allSatisfy({ $0.contains("Running") }) else {
                return nil
            }
            return lines.map { String($0.prefix { $0 != " " }) }.sorted()
        }
    }

    /// Polls until `look` returns a value.
    ///
    /// Engines send no notification for these conditions.
    func awaited<Value>(
        _ what: String,
        _ look: () async throws -> Value?
    ) async throws -> Value {
        for _ in 0..<600 {
            if let value = try await look() { return value }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw LabError(text: "timed out waiting for \(what)")
    }

    /// Returns the stored specs of a stack's services, with IDs replaced by names.
    func specs(of stack: String) async throws -> [String: String] {
        let names = try await docker(
            """
            network ls --no-trunc --format '{{.ID}} {{.Name}}'; \
            docker -H unix://\(socket) secret ls --format '{{.ID}} {{.Name}}'; \
            docker -H unix://\(socket) config ls --format '{{.ID}} {{.Name}}'
            """
        )
        let ids = names.split(separator: "\n").map { $0.split(separator: " ", maxSplits: 1) }
        var specs: [String: String] = [:]
        let label = "label=com.docker.stack.namespace=\(stack)"
        let services = try await docker("service ls --format '{{.Name}}' -f \(label)")
        for service in services.split(separator: "\n") {
            let spec = try await inspect("service", "\(service)")["Spec"] ?? .null
            specs[String(service)] = ids.reduce(try OrderedJSON.indented(spec)) { text, pair in
                pair.count == 2 ? text.replacing(pair[0], with: pair[1]) : text
            }
        }
        return specs
    }

    /// Removes a stack and waits until all of its objects are deleted.
    func remove(_ stack: String) async throws {
        let label = "label=com.docker.stack.namespace=\(stack)"
        try await awaited("the removal of \(stack)") {
            _ = try? await docker("stack rm \(stack)")
            // Some containers have a grace period of days.
            _ = try? await docker("rm -f $(docker -H unix://\(socket) ps -aq -f \(label))")
            let left =
                try await docker("network ls -q -f \(label)")
                + docker("service ls -q -f \(label)")
            return left.isEmpty ? () : nil
        }
    }

    /// Cuts the engine's power, restarts it, and waits until its swarm responds.
    ///
    /// A manager that crashes on a stored spec crashes again here.
    func restart() async throws {
        try await lab.machines[0].powerOff()
        try await lab.powerOn(1)
        try await awaited("the swarm to respond") {
            (try? await docker("node ls")) == nil ? nil : ()
        }
    }

    /// Posts raw JSON to the engine, bypassing skep's validation.
    func post(_ path: String, _ body: JSONValue) async throws {
        let result = try await Command(
            [
                "curl", "-sS", "--fail-with-body", "--unix-socket", socket, "-H",
                "Content-Type: application/json", "-d", try OrderedJSON.compact(body),
                "http://docker\(path)",
            ],
            environment: Lab.environment
        ).runMerged()
        guard result.code == 0 else { throw LabError(text: result.output) }
    }

    // MARK: - skep

    /// Runs a shell command in which `skep` and `docker` connect to the first manager.
    ///
    /// skep's user state is deleted with the swarm.
    func shell(_ line: String) async throws -> Command.Output {
        let directory = URL(filePath: Installed.skep).deletingLastPathComponent().path
        let own = [
            "PATH": "\(directory):\(Lab.environment["PATH"] ?? "")", "HOME": files.path,
            "DOCKER_HOST": "unix://\(socket)",
        ]
        return try await Command(
            ["bash", "-c", line],
            environment: Lab.environment.merging(own) { $1 },
            directory: files.path,
            timeout: 120
        ).run()
    }

    /// Attaches as `skep attach` does.
    func withSession<Result>(
        _ body: (EngineSession) async throws -> Result
    ) async throws -> Result {
        let target = EngineTarget(address: .socket(path: socket), name: "real")
        let session = try await EngineSession.attach(to: target)
        do {
            let result = try await body(session)
            await session.close()
            return result
        } catch {
            await session.close()
            throw error
        }
    }

    /// Deploys as `:deploy` does.
    ///
    /// - Returns: The lines that the screen shows.
    @discardableResult
    func deployBySkep(
        _ files: String...,
        as name: String,
        environment: [String: String] = [:]
    ) async throws -> [String] {
        try await deployBySkep(files, as: name, environment: environment)
    }

    @discardableResult
    func deployBySkep(
        _ files: [String],
        as name: String,
        environment: [String: String]
    ) async throws -> [String] {
        let sources = try files.map {
            SourceFile(path: $0, bytes: Array(try Data(contentsOf: URL(filePath: $0))))
        }
        let input = ComposeInput(files: sources, environment: environment)
        let stack = try ComposeLoader.load(input) {
            path throws(UnreadableFile) in
            guard let data = FileManager.default.contents(atPath: path) else {
                throw UnreadableFile(reason: path)
            }
            return Array(data)
        }
        return try await withSession { session in
            let lines = ReportedLines()
            let request = try await StackRequest(stack, as: name).lookedUp(in: session)
            var deployment = try await StackDeployment(
                request,
                in: session.snapshot(),
                owner: .current(),
                describedBy: nil
            )
            deployment.isRecorded = false
            let result = try await OperationLoop(
                session: session,
                progress: ProgressLine(isQuiet: true)
            ).run(deployment)
            if let error = result.error { throw error }
            for message in result.messages { lines.append(message.text) }
            return lines.all
        }
    }
}

/// Collects a deployment's progress lines from any concurrent task.
private final class ReportedLines: Sendable {
    private let lines = Mutex<[String]>([])
    var all: [String] { lines.withLock { $0 } }
    func append(_ line: String) { lines.withLock { $0.append(line) } }
}
