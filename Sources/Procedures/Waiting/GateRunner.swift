import ClusterSession
import EngineClient
import NodeAccess
import Operations
import SwarmModel

/// Runs the gates of a canary step.
struct GateRunner {
    private static let timeout = Duration.seconds(600)
    private static let quotedLines = 10

    let canary: Canary
    let session: any ClusterSession
    let progress: any FrontEnd

    /// Returns why a gate has failed, or `nil` if all have passed.
    func failure(of gates: [String]) async -> String? {
        guard !gates.isEmpty else { return nil }
        guard await session.snapshot().origin == nil else {
            return "gates do not run in a copy, because they could reach the real swarm"
        }
        return await NodeEngines.using(session) { engines in
            for gate in gates {
                if gate == RolloutOptions.logGate {
                    if let failure = await logFailure() { return failure }
                    progress.note("gate logs passed at step \(canary.step + 1)")
                    continue
                }
                let endpoint =
                    RolloutOptions.isURL(gate: gate) ? try? HTTPEndpoint(gate, for: "gate") : nil
                let name = "gate \(endpoint?.location ?? gate)"
                let result =
                    if let endpoint {
                        await URLGate(endpoint: endpoint, canary: canary, engines: engines).run()
                    } else {
                        await run(gate, forwarding: canary.members[...], by: engines)
                    }
                let method = result.method.isEmpty ? "" : " (\(result.method))"
                if let failure = result.failure { return "\(name) \(failure)\(method)" }
                progress.note("\(name) passed at step \(canary.step + 1)\(method)")
            }
            return nil
        }
    }

    private func logFailure() async -> String? {
        let sampler = ErrorSampler(session, isGate: true)
        sampler.include(canary.members.map(\.service.id), in: await session.snapshot().store)
        return await sampler.failure()
    }

    /// Runs a command with a forwarded port for a new task of each service that has one.
    private func run(
        _ command: String,
        forwarding members: ArraySlice<ServiceCanary>,
        by engines: NodeEngines,
        addresses: [(service: String, url: String)] = []
    ) async -> GateResult {
        guard
            let index = members.firstIndex(where: {
                $0.service.servingPort != nil && $0.new.contains(where: \.isServing)
            }),
            let port = members[index].service.servingPort,
            let task = members[index].new.first(where: \.isServing)
        else { return GateResult(failure: await run(command, addresses: addresses)) }
        let name = members[index].service.name
        return await engines.forwarding(port, of: task.id, timeout: URLGate.accessTimeout) {
            result in
            switch result {
            case .success(let local):
                let address = (name, "http://127.0.0.1:\(local)")
                return await run(
                    command,
                    forwarding: members[(index + 1)...],
                    by: engines,
                    addresses: addresses + [address]
                )
            case .failure(let error):
                // Each further service could take as long to fail.
                let failure = await run(command, addresses: addresses)
                return GateResult(
                    failure: failure,
                    method: "without a direct address of \(name): \(error.message)"
                )
            }
        }
    }

    private func run(_ command: String, addresses: [(service: String, url: String)]) async
        -> String?
    {
        var variables = [
            "SKEP_SERVICES": canary.members.filter { $0.state.hasNewTasks(at: canary.step) }.map(
                \.service.name
            ).joined(separator: " "),
            "SKEP_STEP": "\(canary.step + 1)",
        ]
        variables["SKEP_CANARY_URL"] = addresses.first?.url
        for (service, url) in addresses {
            variables[
                "SKEP_CANARY_URL_"
                    + service.uppercased().map { $0.isLetter || $0.isNumber ? $0 : "_" }
            ] = url
        }
        do {
            try Task.checkCancellation()
            let child = ChildCommand(
                arguments: ["/bin/sh", "-c", command],
                variables: variables,
                input: [],
                limit: Self.timeout
            )
            let (status, output) = try await child.capture()
            if status == 0 { return nil }
            for line in output.split(whereSeparator: \.isNewline).suffix(Self.quotedLines) {
                progress.warn("  gate: \(line)")
            }
            return "exited with code \(status)"
        } catch {
            return "failed: \(error)"
        }
    }
}

/// The result of one gate.
struct GateResult: Sendable {
    /// Why the gate failed, or `nil` if it passed.
    var failure: String?
    /// How the gate reached the new tasks.
    var method = ""
}

extension Service {
    /// The container port that receives requests: that of a published port, or the one that Traefik uses.
    fileprivate var servingPort: Int? {
        if let port = spec.endpoint?.ports.first(where: { $0.transport == .tcp }) {
            return Int(port.targetPort)
        }
        let labels = spec.labels.filter {
            $0.key.hasPrefix("traefik.http.") && $0.key.hasSuffix(".loadbalancer.server.port")
        }
        return labels.min { $0.key < $1.key }.flatMap { UInt16($0.value) }.map(Int.init)
    }
}

extension RolloutOptions {
    package static func isURL(gate: String) -> Bool {
        gate.hasPrefix("http://") || gate.hasPrefix("https://")
    }
}
