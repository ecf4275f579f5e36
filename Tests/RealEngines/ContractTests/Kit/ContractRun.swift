import Foundation
import ProgramKit
import Testing

/// Runs one script against a real cluster and skep, and compares each response.
///
/// A script passes only if one complete run has no difference. A real engine responds late under
/// load, so a script that differs while others run is decided by a run on its own.
struct ContractRun {
    let script: ContractScript
    /// The path of the Docker client.
    let client: String
    let known: [KnownDifferences.Row]

    private static let room = 10
    static let gate = Gate(room: room)
    private static let timeout = Duration.seconds(90)
    /// Later differences would only repeat the first ones, and each can cost a timeout.
    private static let differenceLimit = 3

    /// The two clusters, each with the variables captured from its output.
    private struct Pair {
        let real: [String]
        let skep: [String]
        var realVariables: [String: String] = [:]
        var skepVariables: [String: String] = [:]
    }

    private typealias Responses = (real: TimedResponse, skep: TimedResponse)
    private typealias TimedResponse = (text: ShellResponse, took: Duration)

    /// - Throws: An error if the engines do not start or are lost.
    func run() async throws {
        guard let first = try await differences(taking: script.nodes).first else { return }
        Issue.record(
            "running \(name) alone, because its output differed:\n\(first)",
            severity: .warning
        )
        for difference in try await differences(taking: Self.room) { Issue.record("\(difference)") }
    }

    /// Runs the script once there is capacity for `room` machines.
    private func differences(taking room: Int) async throws -> [String] {
        await Self.gate.enter(room)
        Whereabouts.shared.enter(name, "starting the machines")
        defer {
            Whereabouts.shared.leave(name)
            Task { await Self.gate.leave(room) }
        }
        var found: [String] = []
        try await Lab.with(script.nodes) { lab in
            try await ServedCluster.with(script.nodes) { cluster in
                found = try await differences(between: lab, and: cluster)
                Whereabouts.shared.enter(name, "stopping the machines")
            }
        }
        return found
    }

    /// The names of the script and its client.
    private var name: String { "\(script.name) with \(client)" }

    private func differences(between lab: Lab, and cluster: ServedCluster) async throws -> [String]
    {
        let directory = try ScratchDirectory("contract")
        try FileManager.default.createSymbolicLink(
            atPath: directory.path + "/docker",
            withDestinationPath: client
        )
        var pair = Pair(
            real: lab.machines.map(\.socket),
            skep: (1...script.nodes).map { cluster.socket($0) }
        )
        // Fields differ between API versions, so both sides use the real engine's version.
        let version = try await ShellRun.run(
            "docker -H unix://\(pair.real[0]) version --format '{{.Server.APIVersion}}'",
            environment: Lab.environment
        )
        pair.skepVariables["DOCKER_API_VERSION"] = Self.value(version)
        var met: Set<String> = []
        var found: [String] = []
        for step in script.steps {
            guard found.count < Self.differenceLimit else { return found }
            switch step {
            case .power(let node, let isOn, let line):
                Whereabouts.shared.enter(name, "line \(line)")
                try await cluster.power(node, isOn: isOn)
                if isOn {
                    try await lab.powerOn(node)
                } else {
                    try await lab.machines[node - 1].powerOff()
                }
            case .command(let command):
                Whereabouts.shared.enter(name, "line \(command.line)")
                let comparison = try await compare(command, &pair, path: directory.path)
                met.formUnion(comparison.met)
                guard !comparison.isSame else { continue }
                let location = "\(script.name):\(command.line): \(command.text)"
                found.append("\(location)\n\(comparison.report)")
            }
        }
        for row in known where !met.contains(row.name) {
            let advice = "did not occur. Remove it from docs/dev/fidelity.md"
            found.append("\(script.name): the known difference \(row.name) \(advice)")
        }
        return found
    }

    private func compare(
        _ command: ContractScript.Command,
        _ pair: inout Pair,
        path: String
    ) async throws -> Comparison {
        let start = ContinuousClock.now
        let deadline = start + Self.timeout
        var last: Comparison?
        var responses: Responses
        var comparison: Comparison
        repeat {
            responses = try await ask(command, pair, path: path, until: deadline)
            comparison = Comparison(
                real: lines(responses.real.text, command),
                skep: lines(responses.skep.text, command),
                known: known
            )
            let isSettled = comparison.isSame && (!command.isEventual || last == comparison)
            if isSettled || !(command.isEventual || command.awaited != nil) { break }
            last = comparison
            try await Task.sleep(for: .milliseconds(250))
        } while ContinuousClock.now < deadline
        if let name = command.variable {
            pair.realVariables[name] = Self.value(responses.real.text)
            pair.skepVariables[name] = Self.value(responses.skep.text)
        }
        Transcript.shared.add(
            "\(script.name)\(client.replacing("/", with: "-"))",
            command,
            comparison,
            took: (ContinuousClock.now - start, responses.real.took, responses.skep.took)
        )
        return comparison
    }

    private func lines(_ response: ShellResponse, _ command: ContractScript.Command) -> [String] {
        command.isQuiet
            ? ["exit \(response.code)"] : Normalizer.lines(response.whole, for: command)
    }

    private static func value(_ response: ShellResponse) -> String {
        response.text.trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Runs a command on both sides concurrently, retrying each until it prints the awaited text.
    private func ask(
        _ command: ContractScript.Command,
        _ pair: Pair,
        path: String,
        until deadline: ContinuousClock.Instant
    ) async throws -> Responses {
        async let real = response(
            command,
            pair.real[command.node - 1],
            pair.realVariables,
            path,
            deadline
        )
        async let skep = response(
            command,
            pair.skep[command.node - 1],
            pair.skepVariables,
            path,
            deadline
        )
        return try await (real, skep)
    }

    private func response(
        _ command: ContractScript.Command,
        _ socket: String,
        _ variables: [String: String],
        _ path: String,
        _ deadline: ContinuousClock.Instant
    ) async throws -> TimedResponse {
        let start = ContinuousClock.now
        var environment = Lab.environment.merging(variables) { $1 }
        environment["DOCKER_HOST"] = "unix://" + socket
        environment["PATH"] = path + ":" + (environment["PATH"] ?? "")
        environment["HOME"] = path
        while true {
            let response = try await ShellRun.run(command.text, environment: environment)
            guard let awaited = command.awaited,
                !lines(response, command).contains(where: { $0.contains(awaited) }),
                ContinuousClock.now < deadline
            else { return (response, ContinuousClock.now - start) }
            try await Task.sleep(for: .milliseconds(250))
        }
    }
}
