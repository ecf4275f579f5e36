import ClusterSession
package import Basics
import SwarmModel
package import SwarmStore

/// What a swarm lacks of a backup.
///
/// A restore only adds. An object that exists with other contents is kept and reported.
package struct RestorePlan: Sendable {
    package struct Options: Sendable {
        /// Whether to create the jobs, which makes Swarm run them.
        package var runsJobs = false
        /// The IDs of networks that snapshots do not list, such as `host`.
        package var networks: [String: NetworkID] = [:]
        package var accepted: [RiskAcceptance] = []
        package var inventories = NodeInventories()
        /// Whether to drop the requirements for platforms and generic resources.
        ///
        /// A rehearsal does that if the backup does not describe its nodes' hardware.
        package var ignoresHardware = false

        package init() {}
    }

    package struct Item: Sendable {
        package enum Action: String, Sendable {
            case create, update, keep
            /// The object is not restored.
            case skip
        }

        package let kind: String
        package let name: String
        package let action: Action
        package let note: String
        /// The command, or `nil` if there is none or it needs objects that do not exist yet.
        var command: ClusterCommand?
    }

    /// The objects that are not already as in the backup, in the order in which they are restored.
    package private(set) var items: [Item] = []
    /// The objects that services need and that the restore cannot create, such as `secret db`.
    package private(set) var missing: [String] = []
    /// One entry for each service that would start without its data.
    package private(set) var refusals: [Refusal] = []
    /// One line for each service that is created stopped, with the steps that start it.
    package private(set) var stopped: [String] = []
    /// The volumes of the services to create, unless an existing service uses them.
    package private(set) var neededVolumes: [String] = []

    let backup: SwarmBackup
    let store: Store
    let options: Options
    private let currentNodes: [SwarmBackup.SavedNode]

    package init(_ backup: SwarmBackup, _ options: Options, in store: Store, now: Moment)
        throws(SwarmBackup.Invalid)
    {
        self.backup = backup
        self.store = store
        self.options = options
        currentNodes = backup.currentNodes
        addSettings()
        for node in backup.nodes where !node.labels.isEmpty { addLabels(of: node) }
        for node in backup.nodes { addAvailability(of: node) }
        addNetworks()
        for config in backup.configs { add(config) }
        for service in backup.services { try add(service, now: now) }
        missing = Set(missing).sorted()
        let inUse = store.services.flatMap(\.spec.namedVolumes)
        neededVolumes = Set(neededVolumes).subtracting(inUse).intersection(backup.volumes).sorted()
    }

    package var hasChanges: Bool { items.contains { $0.action == .create || $0.action == .update } }

    /// The commands to send now.
    ///
    /// Services wait for the node labels, networks and configs.
    var commands: [ClusterCommand] {
        let first = items.filter { $0.kind != "service" }.compactMap(\.command)
        return first.isEmpty ? items.compactMap(\.command) : first
    }

    mutating func add(
        _ kind: String,
        _ name: String,
        _ action: Item.Action,
        _ command: ClusterCommand? = nil,
        note: String = ""
    ) {
        items.append(Item(kind: kind, name: name, action: action, note: note, command: command))
    }

    private mutating func addSettings() {
        let cluster = store.cluster
        if SwarmBackup.Settings(cluster.spec) != backup.settings {
            add(
                "swarm",
                "settings",
                .update,
                .updateCluster(
                    version: cluster.meta.version,
                    spec: backup.settings.applied(to: cluster.spec)
                )
            )
        }
        if backup.hadAutolock, !cluster.spec.locksManagers {
            add(
                "swarm",
                "autolock",
                .skip,
                note: "enable it with docker swarm update --autolock, and save the new key"
            )
        }
    }

    /// Finds a saved node by its ID, or else by its hostname if that is unique in both swarms.
    ///
    /// A node that is down does not count if another node has taken over its hostname.
    func counterpart(of saved: SwarmBackup.SavedNode) -> Node? {
        if let node = NodeID(saved.id).flatMap({ store.node($0) }),
            node.description.hostname == saved.hostname
        {
            return node
        }
        var matches = store.nodes.filter { $0.description.hostname == saved.hostname }
        if matches.count > 1 { matches.removeAll { $0.status.state == .down } }
        let sources = currentNodes.filter { $0.hostname == saved.hostname }
        return matches.count == 1 && sources.map(\.id) == [saved.id] ? matches[0] : nil
    }

    private mutating func addLabels(of saved: SwarmBackup.SavedNode) {
        func text(_ labels: [String: String]) -> String {
            labels.map { "\($0)=\($1)" }.sorted().joined(separator: " ")
        }
        guard let node = counterpart(of: saved) else {
            let isReplaced = !currentNodes.contains { $0.id == saved.id }
            let reason =
                isReplaced
                ? "it was down, and another node had its hostname"
                : "no single node has this hostname"
            return add(
                "node",
                saved.hostname,
                .skip,
                note: "\(reason); its labels were \(text(saved.labels))"
            )
        }
        let new = saved.labels.filter { node.spec.labels[$0.key] == nil }
        let different = saved.labels.filter { (node.spec.labels[$0.key] ?? $0.value) != $0.value }
        if !new.isEmpty {
            add(
                "node",
                saved.hostname,
                .update,
                node.updating { $0.labels.merge(new) { old, _ in old } },
                note: text(new)
            )
        }
        if !different.isEmpty {
            add("node", saved.hostname, .keep, note: "has other values than \(text(different))")
        }
    }

    /// Draining a node would stop its tasks, so a restore only reports the difference.
    private mutating func addAvailability(of saved: SwarmBackup.SavedNode) {
        guard let availability = saved.availability, availability != .active,
            let node = counterpart(of: saved), node.userAvailability != availability
        else { return }
        let note = "its availability was \(availability.rawValue), which is not restored"
        add("node", saved.hostname, .keep, note: note)
    }

    private mutating func add(_ config: ConfigSpec) {
        if let stored = store.config(named: config.name), stored.name == config.name {
            // skep keeps its own state in the labels of some configs.
            func settings(_ spec: ConfigSpec) -> [String: String] {
                spec.labels.filter { !$0.key.hasPrefix("skep.") }
            }
            if stored.spec.data != config.data {
                add("config", config.name, .keep, note: "exists with other data")
            } else if settings(stored.spec) != settings(config)
                || stored.spec.templating != config.templating
            {
                add("config", config.name, .keep, note: "exists with other labels or templating")
            }
            return
        }
        if let node = VolumeRecord.missingHome(of: config, in: store) {
            return add("config", config.name, .skip, note: "the swarm has no node \(node)")
        }
        add("config", config.name, .create, .createConfig(config))
    }

    // MARK: - Services

    /// Looks up an object by its exact name, because the store also accepts ID prefixes.
    func id(_ kind: JSONValue.Reference, _ name: String) -> String? {
        switch kind {
        case .network:
            (store.network(named: name).flatMap { $0.name == name ? $0.id : nil }
                ?? options.networks[name])?.description
        case .secret:
            store.secret(named: name).flatMap { $0.name == name ? $0.id.description : nil }
        case .config:
            store.config(named: name).flatMap { $0.name == name ? $0.id.description : nil }
        }
    }

    /// Decodes a saved spec.
    ///
    /// The objects in `unresolved` have placeholder IDs.
    private func resolve(_ json: JSONValue) -> (
        json: JSONValue, unresolved: [(kind: String, name: String)]
    ) {
        var unresolved: [(kind: String, name: String)] = []
        let resolved = json.replacingReferences { kind, name in
            if let id = id(kind, name) { return id }
            unresolved.append((kind.rawValue, name))
            return String(repeating: "0", count: 25)
        }
        return (resolved, unresolved)
    }

    /// Updates the references that have no name: the credential spec and `node.id` constraints.
    private func withNewIDs(_ saved: ServiceSpec) -> ServiceSpec {
        var spec = saved
        if case .config? = saved.task.container.privileges?.credentials,
            let config = saved.task.container.configs.first(where: { $0.file == nil })
        {
            spec.task.container.privileges?.credentials = .config(config.id)
        }
        spec.task.placement.constraints = saved.task.placement.constraints.map { constraint in
            guard
                let old = backup.nodes.first(where: {
                    !$0.id.isEmpty && constraint.hasSuffix($0.id)
                }), let new = counterpart(of: old)
            else { return constraint }
            return constraint.dropLast(old.id.count) + new.id.description
        }
        if options.ignoresHardware {
            spec.task.placement.platforms = []
            spec.task.placement.constraints.removeAll { $0.contains("node.platform.") }
            spec.task.resources.reservations.generic = []
        }
        return spec
    }

    private mutating func add(_ saved: SwarmBackup.SavedService, now: Moment) throws(SwarmBackup
        .Invalid)
    {
        let (json, unresolved) = resolve(saved.spec)
        let spec: ServiceSpec
        do { spec = withNewIDs(try json.decoded(ServiceSpec.self)) } catch {
            throw .init(description: "the spec of service \(saved.name) cannot be read (\(error))")
        }
        if let stored = store.service(named: spec.name), stored.name == spec.name {
            let fields = SpecDifference.between(spec, stored.userSpec) { $0.description }.map(
                \.field
            )
            guard fields.isEmpty else {
                return add(
                    "service",
                    spec.name,
                    .keep,
                    note: "exists, and differs in \(fields.joined(separator: ", "))"
                )
            }
            if let write = ReleaseRecord.restoring(
                releases(of: saved),
                of: stored,
                in: store,
                now: now
            ) {
                add("history", spec.name, .create, write)
            }
            return
        }
        guard let spec = options.runsJobs ? spec : withoutRun(spec, now: now) else {
            return add(
                "service",
                spec.name,
                .skip,
                note: "creating a job would run it; add --run-jobs to do that"
            )
        }
        missing += unresolved.filter { object in
            !items.contains {
                $0.action == .create && $0.kind == object.kind && $0.name == object.name
            }
        }.map { "\($0.kind) \($0.name)" }
        neededVolumes += spec.namedVolumes
        let placement = RestoredPlacement(of: spec, self)
        if let record = placement.slotRecord {
            add("record", spec.name, .create, record, note: "the node of each slot")
        }
        let unfinished = partialVolume(of: spec).map { volume in
            (
                reason: "the restore of volume \(volume) has not finished",
                remedy: "run skep volume restore \(QuotedCommand.quoted(volume)) FILE"
            )
        }
        if let obstacle = unfinished ?? placement.obstacle {
            return addStopped(
                placement.spec,
                because: obstacle.reason,
                obstacle.remedy,
                isResolved: unresolved.isEmpty
            )
        }
        var requester = Requester(.pin, accepting: options.accepted)
        requester.isPlanned = true
        let admission = ChangePlan(
            [.createService(placement.spec)],
            by: requester,
            in: store,
            now: now
        )
        refusals += [placement.refusal ?? admission.refusals.first].compactMap(\.self)
        var notes = [placement.note].compactMap(\.self)
        let lost = json.paths(missingIn: try? JSONValue(encoding: spec))
        if !lost.isEmpty {
            notes.append("without \(lost.joined(separator: ", ")), which this skep cannot send")
        }
        add(
            "service",
            spec.name,
            .create,
            unresolved.isEmpty ? .createService(placement.spec) : nil,
            note: notes.joined(separator: "; ")
        )
    }

    /// Returns a volume of the service that an interrupted restore has left incomplete.
    private func partialVolume(of spec: ServiceSpec) -> String? {
        guard spec.mode.replicas != 0, !spec.hasDisposableData,
            !options.accepted.accepts(.data, service: spec.name, node: "")
        else { return nil }
        let planned = items.compactMap { item -> ConfigSpec? in
            if case .createConfig(let config) = item.command { config } else { nil }
        }
        let volumes =
            planned.compactMap(VolumeRecord.restoringVolume)
            + VolumeRecord.all(of: spec, in: store).filter(\.isRestoring).map(\.volume)
        return volumes.first { !spec.mounts(ofVolume: $0).isEmpty }
    }

    private mutating func addStopped(
        _ saved: ServiceSpec,
        because reason: String,
        _ restore: String,
        isResolved: Bool
    ) {
        guard case .replicated(let count) = saved.mode else {
            return add(
                "service",
                saved.name,
                .skip,
                note: "\(reason); \(restore), and then restore this backup again"
            )
        }
        var spec = saved
        spec.mode = .replicated(replicas: 0)
        spec.labels[Service.stoppedLabel] = "\(count)@0"
        let note =
            "stays stopped, because \(reason); \(restore), and then skep scale \(spec.name)=\(count)"
        stopped.append("\(spec.name) \(note)")
        add("service", spec.name, .create, isResolved ? .createService(spec) : nil, note: note)
    }

    /// Returns the spec in a form that starts no run, such as a cron job at 0 replicas.
    private func withoutRun(_ spec: ServiceSpec, now: Moment) -> ServiceSpec? {
        switch backup.workloads?[spec.name].flatMap(Workload.Kind.init) {
        case .server: spec
        case .oneShot: spec.mode.replicas == 0 ? spec : nil
        default: spec.withoutRerun(replacing: nil, in: store, now: now)
        }
    }

    /// The releases whose networks, secrets and configs all exist, so that a rollback can work.
    private func releases(of saved: SwarmBackup.SavedService) -> [Release] {
        saved.releases.compactMap { json in
            let (spec, unresolved) = resolve(json["spec"] ?? .null)
            var json = json
            json["spec"] = spec
            guard unresolved.isEmpty, var release = try? json.decoded(Release.self) else {
                return nil
            }
            release.spec = withNewIDs(release.spec)
            return release
        }
    }
}
