import Basics
import ClusterSession
import Localization
import NodeAccess
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The steps of a node's retirement and everything in their way, before the first one starts.
struct RetirementCheck {
    private let node: Node
    private(set) var moves: [VolumeMovePlan] = []
    private(set) var departure: NodeDeparture
    /// One line for each step after the moves, which describe themselves.
    private(set) var steps: [String] = []
    private(set) var obstacles: [String] = []
    /// The obstacles that the user can accept.
    private var risks: [Risk] = []

    init(of node: Node, engines: NodeEngines, in context: RunContext) async throws {
        self.node = node
        departure = NodeDeparture(of: node)
        let name = node.displayName
        let managers = await context.session.snapshot().managers
        if let reason = managers.rejection(ofDemoting: node) {
            obstacles.append("\(reason.english). Promote another node first.")
            return
        }
        do { try await departure.findEngines(engines, in: context.session) } catch {
            obstacles += [
                errorText(error), "Restore the connection, and test it with skep access.",
            ]
            return
        }
        let withData = await checkData(engines, in: context)
        try await checkTasks(besides: withData, in: context)

        let store = await context.session.snapshot().store
        let jobs = Self.drain(of: node, in: context).awaitedRuns(on: node, in: store)
        if !jobs.isEmpty { steps.append("wait for \(Amount.list(jobs)) to exit") }
        if node.spec.availability != .drain { steps.append("drain \(name)") }
        if node.manager != nil {
            steps.append("demote \(name): \(managers.text) → \(managers.demoting(node).text)")
        }
        steps.append("remove \(name) from the swarm, and keep its volumes on its disk")
    }

    var refusal: Outcome {
        var outcome = Outcome(refusing: obstacles)
        outcome.lines = ["skep: cannot retire \(node.displayName), so nothing was changed:"]
        outcome.lines += obstacles.map { "  " + $0 }
        if !risks.isEmpty {
            outcome.lines.append(
                "To accept the risks, add \(Risk.acceptFlags(for: risks, node: node.displayName))"
            )
        }
        return outcome
    }

    static func drain(of node: Node, in context: RunContext) -> DrainRunner {
        let options = SafeDrain.Options(
            for: node,
            parallelism: nil,
            isStrict: false,
            accepted: context.accepted
        )
        return DrainRunner(wait: context.wait, options: options)
    }

    /// Plans a move for each service with data on the node, running or not, and returns their names.
    private mutating func checkData(_ engines: NodeEngines, in context: RunContext) async -> Set<
        String
    > {
        let snapshot = await context.session.snapshot()
        let store = snapshot.store
        let inventories = await NodeEngines.inventories(
            for: store.services.filter(\.spec.hasVolumes),
            in: context.session
        )
        var names: Set<String> = []
        for service in store.services where service.isReplicated {
            let location = DataLocation(
                of: service,
                inventories: inventories,
                in: store,
                now: snapshot.now
            )
            let data = location.endangeredData(on: node.id)
            // A stopped service whose node is unknown may have its data here.
            let mayBeHere = location.nodes?.contains(node.id) ?? service.spec.allows(node)
            guard !data.isEmpty, mayBeHere || location.usedNodes.contains(node.id),
                !context.accepted.accepts(.data, service: service.name, node: node.displayName)
            else { continue }
            names.insert(service.name)
            do {
                guard let volume = location.volumes.first else {
                    throw RunError("skep can move only named volumes")
                }
                let plan = try VolumeMovePlan(retiring: node, volume: volume, in: store)
                let runner = VolumeRunner(
                    nodes: context.nodes,
                    engines: engines,
                    volume: volume,
                    accepted: context.accepted
                )
                _ = try await runner.move(plan, isDryRun: true, asks: false)
                moves.append(plan)
            } catch {
                let text: LocalizedText = LocalizedText(
                    named: "\(service.name) would lose \(Amount.list(data)): \(errorText(error))"
                )
                add(Risk(.data, text, service: service.name))
            }
        }
        return names
    }

    /// Finds the other services that cannot do without the node.
    private mutating func checkTasks(besides moving: Set<String>, in context: RunContext)
        async throws
    {
        let check = try await DrainCheck(
            of: node,
            by: Self.drain(of: node, in: context),
            needsForecast: false
        )
        let snapshot = await context.session.snapshot()
        let store = snapshot.store
        // A move that an earlier retirement has begun is continued, and is not in the way.
        let holder = ChangePlan(using: [.node(node.id)], by: Requester(.drain), in: snapshot)
            .refusals.first?.claim
        let resumesHolder =
            holder?.kind == .volumeMove && moves.contains { $0.service.id == holder?.service }
        for risk in check.refused where !moving.contains(risk.service ?? "") {
            if risk.kind != .operation || !resumesHolder { add(risk) }
        }
        // A drain ignores a service that has no task now, but this node never returns.
        for service in store.services where service.isBound(to: node.id, in: store) {
            let risk = Risk(
                .blocked(.constraint),
                LocalizedText(
                    named:
                        "\(service.name) can run only on \(node.displayName). Change its constraints first."
                ),
                service: service.name
            )
            let isKnown =
                moving.contains(service.name) || risks.contains { $0.service == service.name }
            if !isKnown, !context.accepted.accepts(risk, on: node.displayName) { add(risk) }
        }
    }

    private mutating func add(_ risk: Risk) {
        risks.append(risk)
        obstacles.append(risk.message)
    }
}

extension VolumeMovePlan {
    /// Plans a move off a node: to the target of an interrupted move, or else to the emptiest node.
    init(retiring node: Node, volume: String, in store: Store) throws {
        let service = try Self.service(of: volume, in: store)
        if let target = service.spec.marker?.destination.flatMap({ store.node($0) }) {
            try self.init(volume: volume, to: target, in: store)
            return
        }
        let targets = store.nodes.filter { $0.id != node.id && $0.acceptsNewTasks }
            .sorted { store.tally(on: $0.id).live < store.tally(on: $1.id).live }
        var rejection: (any Error)?
        for target in targets {
            do {
                self = try VolumeMovePlan(keepingCopiesOf: volume, to: target, in: store)
                return
            } catch {
                rejection = rejection ?? error
            }
        }
        throw rejection ?? RunError("no other node accepts tasks")
    }

    /// Plans a move that replaces no old copy, because a retirement deletes no data.
    init(keepingCopiesOf volume: String, to target: Node, in store: Store) throws {
        try self.init(volume: volume, to: target, in: store)
        guard !replaced.isEmpty, service.spec.marker == nil else { return }
        let move: QuotedCommand =
            "skep volume move \(volume) --to \(store.argument(for: target.id))"
        throw RunError(
            "\(target.displayName) has an old copy. To replace it, first run: \(move.text)"
        )
    }
}
