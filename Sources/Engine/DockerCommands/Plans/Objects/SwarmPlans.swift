import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans the `docker swarm` commands, which affect the whole swarm.
///
/// - Source: docker/cli `cli/command/swarm`.
enum SwarmPlans {
    static func update(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let cluster = caller.store.cluster
        let spec = try settings(LineFlags(line), from: cluster.spec)
        if line.has("external-ca") {
            throw DockerCommandError("skep does not support --external-ca")
        }
        let locksNow = spec.locksManagers && !cluster.spec.locksManagers
        return CommandPlan(
            [
                CommandStep(
                    .updateCluster(version: cluster.meta.version, spec: spec),
                    reply: .swarmUpdated(showsKey: locksNow)
                )
            ],
            changes: [
                PlannedChange(
                    .update,
                    "swarm",
                    cluster.spec.name,
                    differences: differences(cluster.spec, spec)
                )
            ]
        )
    }

    private static func settings(
        _ flags: LineFlags,
        from present: ClusterSpec
    ) throws(DockerCommandError) -> ClusterSpec {
        var spec = present
        if let limit = try flags.last("task-history-limit", NumberFlag.signed) {
            spec.taskHistoryRetentionLimit = Int(clamping: limit)
        }
        if let period = try flags.last("dispatcher-heartbeat", DurationFlag.read) {
            spec.heartbeatPeriod = .zero + period
        }
        if let expiry = try flags.last("cert-expiry", DurationFlag.read) {
            spec.certificateExpiry = .zero + expiry
        }
        if let count = try flags.last("max-snapshots", NumberFlag.unsigned) {
            spec.raft.keepOldSnapshots = count
        }
        if let entries = try flags.last("snapshot-interval", NumberFlag.unsigned) {
            spec.raft.snapshotInterval = entries
        }
        if flags.has("autolock") { spec.locksManagers = flags.isOn("autolock") }
        return spec
    }

    /// Returns the changed settings, named after their flags.
    private static func differences(_ old: ClusterSpec, _ new: ClusterSpec) -> [SpecDifference] {
        func time(_ moment: Moment) -> String { GoDuration.format(moment - .zero) }
        let fields: [(String, (ClusterSpec) -> String)] = [
            ("autolock", { "\($0.locksManagers)" }),
            ("cert-expiry", { time($0.certificateExpiry) }),
            ("dispatcher-heartbeat", { time($0.heartbeatPeriod) }),
            ("max-snapshots", { "\($0.raft.keepOldSnapshots)" }),
            ("snapshot-interval", { "\($0.raft.snapshotInterval)" }),
            ("task-history-limit", { "\($0.taskHistoryRetentionLimit)" }),
            ("certificate rotations", { "\($0.certificateRotations)" }),
        ]
        return fields.map { SpecDifference($0.0, $0.1(old), $0.1(new)) }
            .filter { $0.before != $0.after }
    }

    /// Plans `docker swarm join-token --rotate`.
    ///
    /// Without the flag, the command is read-only.
    static func joinToken(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let word = line.arguments.first ?? ""
        guard let role = NodeRole(rawValue: word) else {
            throw DockerCommandError("unknown role \(word)")
        }
        return CommandPlan(
            [
                CommandStep(
                    .rotateJoinToken(role),
                    reply: .joinToken(role, via: caller.engine, isQuiet: line.isOn("quiet"))
                )
            ],
            changes: [PlannedChange(.rotate, "join token", word)]
        )
    }

    /// Plans `docker swarm unlock-key --rotate`.
    static func unlockKey(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        guard caller.store.cluster.spec.locksManagers else {
            throw DockerCommandError("cannot rotate because autolock is not turned on")
        }
        return CommandPlan(
            [CommandStep(.rotateUnlockKey, reply: .unlockKey(isQuiet: line.isOn("quiet")))],
            changes: [PlannedChange(.rotate, "unlock key", "")]
        )
    }

    /// Plans `docker swarm ca --rotate`, which replaces the root CA.
    static func authority(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        for flag in ["ca-cert", "ca-key", "external-ca"] where line.has(flag) {
            throw DockerCommandError("skep does not support --\(flag)")
        }
        let cluster = caller.store.cluster
        var spec = try settings(LineFlags(line), from: cluster.spec)
        spec.certificateRotations += 1
        return CommandPlan(
            [CommandStep(.updateCluster(version: cluster.meta.version, spec: spec))],
            changes: [
                PlannedChange(
                    .rotate,
                    "swarm",
                    cluster.spec.name,
                    differences: differences(cluster.spec, spec)
                )
            ]
        )
    }

    /// Plans `docker swarm leave` on the queried engine's node.
    static func leave(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        guard let node = caller.engine else { throw DockerCommandError(fromDaemon: .noLeader) }
        let name = caller.store.node(node)?.displayName ?? node.short
        let command = ClusterCommand.leaveSwarm(node, force: line.isOn("force"))
        return CommandPlan(
            [CommandStep(command, reply: .line("Node left the swarm."))],
            changes: [PlannedChange(.remove, "node", name)],
            isDestructive: true
        )
    }

    /// Plans `docker swarm init`, which runs on the first host if there is no swarm yet.
    static func begin(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let spec = try settings(LineFlags(line), from: caller.store.cluster.spec)
        try checkAvailability(line)
        if caller.store.nodeCount == 0 {
            let name = caller.machines.first ?? "node1"
            let node = NewNode(
                hostname: name,
                role: .manager,
                availability: availability(line),
                settings: spec
            )
            return CommandPlan(
                [CommandStep(.addNode(node), reply: .swarmMade)],
                changes: [PlannedChange(.create, "swarm", name)]
            )
        }
        guard line.isOn("force-new-cluster"), let node = caller.engine else { throw alreadyIn }
        // The address flags are accepted but ignored, because the host keeps its addresses.
        let known = [
            "force-new-cluster", "advertise-addr", "listen-addr", "data-path-addr",
        ]
        if let flag = line.flags.keys.sorted().first(where: { !known.contains($0) }) {
            throw DockerCommandError("skep does not support --\(flag) with --force-new-cluster")
        }
        let name = caller.store.node(node)?.displayName ?? node.short
        return CommandPlan(
            [CommandStep(.forceNewCluster(node), reply: .swarmBegun(node))],
            changes: [PlannedChange(.create, "swarm", name)],
            isDestructive: true
        )
    }

    /// Plans `docker swarm join` on the first host outside the swarm, or fails if every host is
    /// already a member.
    static func join(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        try checkAvailability(line)
        let members = caller.store.nodes.map(\.description.hostname)
        guard let machine = caller.machines.first(where: { !members.contains($0) }) else {
            throw alreadyIn
        }
        let token = line.value("token") ?? ""
        guard JoinToken(token) != nil else {
            throw DockerCommandError(
                fromDaemon: EngineError(status: 500, message: "invalid join token")
            )
        }
        let address = line.arguments.first ?? ""
        let host = address.prefix { $0 != ":" }
        // Hosts on the same network can also reach each other by name.
        let manager = caller.store.nodes.first {
            $0.manager != nil
                && ($0.status.address == host || $0.description.hostname == host)
        }
        guard let manager else {
            let message =
                "rpc error: code = Unavailable desc = connection error: desc = "
                + "\"transport: Error while dialing: dial tcp \(address): connect: connection refused\""
            throw DockerCommandError(fromDaemon: EngineError(status: 500, message: message))
        }
        let isManager = token == caller.store.cluster.joinTokens?[.manager]
        let node = NewNode(hostname: machine, role: .worker, availability: availability(line))
        return CommandPlan(
            [
                CommandStep(
                    .joinSwarm(node, token: token, via: manager.id),
                    reply: .line(
                        "This node joined a swarm as a \(isManager ? "manager" : "worker")."
                    )
                )
            ],
            changes: [PlannedChange(.create, "node", machine)]
        )
    }

    private static func availability(_ line: Invocation) -> NodeAvailability {
        NodeAvailability(rawValue: line.value("availability")?.lowercased() ?? "") ?? .active
    }

    private static func checkAvailability(_ line: Invocation) throws(DockerCommandError) {
        guard let word = line.value("availability"),
            NodeAvailability(rawValue: word.lowercased()) == nil
        else { return }
        throw DockerCommandError(
            "invalid availability \(goQuoted(word)), only active, pause and drain are supported"
        )
    }

    private static let alreadyIn = DockerCommandError(
        fromDaemon: EngineError(
            status: 503,
            message: "This node is already part of a swarm. Use \"docker swarm leave\" to leave "
                + "this swarm and join another one."
        )
    )
}
