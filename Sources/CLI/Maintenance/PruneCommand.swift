import ArgumentParser
import Basics
import ClusterSession
import Localization
import NodeAccess
import NodeCalls
import SwarmModel
import SwarmStore
import Synchronization

/// `skep prune`: frees disk space on all nodes.
struct PruneCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "prune",
        abstract: "Remove unused images and containers from all nodes.",
        discussion: """
            Lists the unused images, stopped containers and build cache with their sizes, and \
            asks for confirmation. Running containers, their images and the images that a \
            rollback needs are kept. A volume is removed only if you name it with --volume and \
            it is not mounted.

            Examples:
              skep prune --dry-run
              skep prune --node worker1 --yes
              skep prune --volume old-data
            """
    )

    @Option(
        name: .customLong("volume"),
        parsing: .singleValue,
        help: ArgumentHelp("Also remove this volume. Can be repeated.", valueName: "name")
    )
    var volumes: [String] = []

    @OptionGroup var node: NodeOption

    @Flag(help: .hidden) var force = false

    @Option(
        help: ArgumentHelp(
            "Number of nodes to prune at the same time. (default: 4)",
            valueName: "count"
        )
    )
    var parallel: Int?

    @OptionGroup var change: ChangeOptions

    private var isConfirmed: Bool { change.yes.isSet || force }

    var asksFirst: Bool { !isConfirmed }

    func validate() throws {
        guard (parallel ?? 1) > 0 else { throw ValidationError("--parallel must be at least 1") }
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(in: console) { session, progress in
            // Fail before the user is asked to confirm.
            if !change.isDryRun { try await session.writeGate.check() }
            let runner = PruneRunner(session: session, progress: progress)
            var chosen: NodeID?
            if let node = node.name {
                chosen = try await NodeRunner(session: session, progress: progress).node(
                    called: node
                ).id
            }
            let (found, silent) = try await runner.plan(volumes: volumes, on: chosen)
            var plan = found
            if let parallel { plan.parallelism = parallel }
            let store = await session.snapshot().store
            try change.output.print(
                PruneResponse(plan: plan, store: store).response,
                after: progress
            )
            for (node, reason) in silent {
                progress.warn("skep: cannot load the disk usage of \(node): \(reason)")
            }
            for name in plan.missing {
                progress.warn("skep: volume \(name) was not found on any node")
            }
            let end: SkepExitCode = silent.isEmpty && plan.missing.isEmpty ? .done : .failed
            if change.isDryRun || plan.isEmpty { return end }
            if !isConfirmed, try await !agrees(to: plan, progress) {
                progress.note("nothing was removed")
                return .failed
            }
            return try await runner.execute(plan, in: store) ? end : .failed
        }
    }

    /// Prompts for confirmation.
    ///
    /// The user must type the volume names, because their data cannot be recovered.
    private func agrees(to plan: PrunePlan, _ progress: ProgressLine) async throws -> Bool {
        let names = plan.volumeNames.joined(separator: " ")
        guard !names.isEmpty else { return try await progress.ask("Remove these items?") }
        return try await progress.response(
            to: "Type \(names) to confirm the removal:",
            flag: "--yes"
        ) == names
    }
}

/// The items to remove, as a table or as JSON.
struct PruneResponse {
    let plan: PrunePlan
    let store: Store

    static func text(of nodes: Int) -> String { nodes == 1 ? "1 node" : "\(nodes) nodes" }

    var response: CommandReport {
        var response = CommandReport(
            schema: "skep.prune/1",
            list: "Items",
            titles: plan.isEmpty ? [] : ["NODE", "KIND", "SIZE", "NAME"]
        )
        response.facts = [.init(key: "Size", value: JSONValue(plan.size))]
        for share in plan.shares {
            let node = store.node(share.node)?.displayName ?? share.node.description
            response.rows += share.items.map { item in
                CommandReport.Row(
                    name: item.name,
                    json: [
                        "Node": .string(node), "Kind": .string(item.kind.rawValue),
                        "Name": .string(item.name), "ID": .string(item.id),
                        "Size": JSONValue(item.size),
                    ],
                    cells: [
                        .init(node), .init(item.kind.rawValue),
                        .init(Amount.bytes(item.size)), .init(item.name),
                    ]
                )
            }
            response.remarks += share.spared.map {
                .init("keeping \($0.name) on \(node): \($0.reason.english)", .dim)
            }
        }
        response.remarks.append(
            plan.isEmpty
                ? .init("no unused data found", .good)
                : .init(
                    "\(plan.sizeText) can be freed on "
                        + Self.text(of: plan.nodes.count),
                    .accent
                )
        )
        return response
    }
}

/// Finds and removes unused data on the nodes.
struct PruneRunner: Sendable {
    let session: any ClusterSession
    let progress: ProgressLine

    /// Loads the disk usage of one node, or else of all ready nodes.
    ///
    /// - Returns: the plan, and the nodes that failed to respond, with their errors.
    /// - Throws: `CancellationError` if the task is canceled.
    func plan(
        volumes: [String],
        on chosen: NodeID? = nil
    ) async throws -> (plan: PrunePlan, silent: [(node: String, reason: String)]) {
        let store = await session.snapshot().store
        let nodes =
            chosen.map { [$0] } ?? store.nodes.filter { $0.status.state == .ready }.map(\.id)
        let reported = Mutex<[NodeID: Result<NodeDiskUsage, EngineError>]>([:])
        let query = StorageQuery(
            nodes: nodes,
            measuresVolumes: !volumes.isEmpty,
            runsCommands: await session.writeGate.rejection == nil
        )
        let engines = NodeEngines.ofUser(session)
        await engines.ask(.storage(.list(query))) { [progress] reply in
            guard case .storage(.diskUsage(let node, let result)) = reply else { return }
            let count = reported.withLock { reported in
                reported[node] = result
                return reported.count
            }
            progress.show("loaded the disk usage of \(count) of \(nodes.count) nodes")
        }
        let scarce = reported.withLock { $0 }.filter { (try? $1.get())?.disk?.isScarce == true }
        _ = await engines.measureDisks(of: Array(scarce.keys), within: .seconds(10)) { node, disk in
            reported.withLock { reported in
                guard var usage = try? reported[node]?.get() else { return }
                usage.add(disk.logs ?? [])
                reported[node] = .success(usage)
            }
        }
        await engines.close()
        try Task.checkCancellation()
        let responses = reported.withLock { $0 }
        // Take a new snapshot, because the responses can include tasks that started in the
        // meantime.
        let present = await session.snapshot().store
        let plan = PrunePlan(
            responses.compactMapValues { try? $0.get() },
            volumes: volumes,
            in: present
        )
        let silent = nodes.compactMap { node -> (node: String, reason: String)? in
            guard case .failure(let error)? = responses[node] else { return nil }
            return (store.node(node)?.displayName ?? "", error.message)
        }
        return (plan, silent)
    }

    /// - Returns: whether every item was removed.
    /// - Throws: `CancellationError` if the task is canceled.
    func execute(_ plan: PrunePlan, in store: Store) async throws -> Bool {
        let outcomes = Mutex<[NodeID: PruneOutcome]>([:])
        let engines = NodeEngines.ofUser(session)
        let total = plan.nodes.count
        await engines.ask(.storage(.prune(plan))) { [progress] reply in
            guard case .storage(.pruned(let node, let outcome)) = reply else { return }
            let count = outcomes.withLock { outcomes in
                outcomes[node] = outcome
                return outcomes.count
            }
            progress.show("pruned \(count) of \(total) nodes")
        }
        await engines.close()
        try Task.checkCancellation()
        let all = outcomes.withLock { $0 }
        for node in plan.nodes {
            let name = store.node(node)?.displayName ?? ""
            for failure in all[node]?.failures ?? [] { progress.warn("\(name): \(failure)") }
        }
        let freed = all.values.reduce(0) { $0 + $1.freed }
        progress.note(
            "\(Amount.bytes(freed)) freed on \(PruneResponse.text(of: total))"
        )
        return all.count == total && all.values.allSatisfy { $0.failures.isEmpty }
    }
}
