package import Basics
import Scheduling
package import SwarmModel
import SwarmStore

// Which of a service's mounts count as local data, and which services stay with it.
extension DataLocation {
    /// The volumes and host paths that outlast a task, and that stay on its node.
    package var localData: [String] { localMounts.map(\.name).uniqued() }

    /// The named volumes among them.
    package var volumes: [String] { localMounts.names(of: .named) }

    /// What a task loses if it moves to another node.
    package var dataOnNode: [String] { localData + [anonymousDatabase].compactMap(\.self) }

    /// The files of a read-only volume count if another service writes them.
    private var localMounts: [DataMount] {
        mounts.protected.filter { mount in
            guard mount.storage == .local else { return false }
            return mount.isWritable
                || store.services.contains { other in
                    other.spec.mounts(ofVolume: mount.name).contains { !$0.readOnly }
                }
        }
    }

    /// The host paths and plugin volumes of a single replica, which may or may not be on shared storage.
    package var uncertainData: [String] {
        guard hasOneReplica else { return [] }
        return mounts.protected.filter { $0.storage == .unknown && !isBoundOnTwoNodes($0.name) }
            .map(\.name)
    }

    private func isBoundOnTwoNodes(_ path: String) -> Bool {
        let users = store.services.filter { other in
            other.spec.task.container.mounts.contains { $0.kind == .bind && $0.source == path }
        }
        let running = users.flatMap { store.tasks(of: $0.id) }.filter(\.isServing)
        return Set(running.compactMap(\.nodeID)).count > 1
    }

    var isDatabase: Bool { localMounts.contains { $0.isDatabase && $0.isWritable } }

    /// A stopped service counts with the replicas that it had.
    private var hasOneReplica: Bool {
        let counts = [
            spec.withoutMarker.mode.replicas, service.userSpec.mode.replicas, service.stoppedCount,
            service.previousSpec?.mode.replicas,
        ]
        let count = counts.compactMap(\.self).first { $0 > 0 } ?? 1
        return count == 1
    }

    /// Whether the service gets a ``DataPin``, unless it cannot move anyway.
    package var staysWithData: Bool {
        guard spec.mode.replicas != nil, !mounts.protected.isEmpty else { return false }
        // The user has stopped it in place, which shows that its data is local.
        if localData.isEmpty { return service.spec.pin != nil && !uncertainData.isEmpty }
        if VolumeRecord.all(of: spec, in: store).contains(where: \.isMoved) { return true }
        if Workload(of: spec, in: store, now: now).exits { return !sharers.isEmpty }
        if isDatabase || spec.hasVolumePerSlot { return true }
        if spec.isReverseProxy, !spec.onlyReadsVolumes { return false }
        // A scale-up extends the pin, so that the first replica keeps its data.
        if service.spec.pin != nil || hasOneReplica || service.userSpec.mode.replicas == 1 {
            return true
        }
        return spec.onlyReadsVolumes && usedNodes.count <= 1
    }

    /// The data for which evicting a task from a node needs the user's consent.
    package func endangeredData(on node: NodeID) -> [String] {
        if staysWithData { return (dataOnNode + uncertainData).uniqued() }
        var names = [anonymousDatabase].compactMap(\.self)
        let uncertain = uncertainData
        if !uncertain.isEmpty, !spec.isReverseProxy,
            store.nodes.contains(where: { $0.id != node && spec.withoutMarker.allows($0) })
        {
            names += uncertain
        }
        return names
    }

    /// The other services that mount one of this service's local volumes.
    package var sharers: [DataLocation] {
        let fixed = volumes.filter { !$0.contains("{{") }
        if fixed.isEmpty { return [] }
        return store.services.filter { other in
            other.name != service.name && other.isReplicated
                && other.spec.namedVolumes.contains(where: fixed.contains)
        }
        .map { DataLocation(of: $0, inventories: inventories, in: store, now: now) }
    }

    /// The sharers that must see the same files, which two databases must not.
    package var companions: [DataLocation] { sharers.filter { !(isDatabase && $0.isDatabase) } }

    /// The companions that run on none of this service's nodes.
    package var separatedCompanions: [DataLocation] {
        let own = Set(usedNodes)
        return companions.filter { other in
            let nodes = other.usedNodes
            return !own.isEmpty && !nodes.isEmpty && own.isDisjoint(with: nodes)
        }
    }
}

extension ServiceSpec {
    /// The failover of a proxy matters more than its certificates.
    ///
    /// nginx and Caddy also serve files, so they count only without other volumes.
    package var isReverseProxy: Bool {
        let program = task.container.programName ?? ""
        let proxies = ["traefik", "haproxy", "envoy", "nginx-proxy", "caddy-docker-proxy"]
        if TraefikProxy(self) != nil || proxies.contains(String(program)) { return true }
        let targets = task.container.mounts.filter { $0.isNamedVolume && !$0.readOnly }.map(
            \.target
        )
        let ownDirectories = ["/data", "/config", "/etc/", "/var/cache/", "/var/log/"]
        return ["nginx", "caddy"].contains(program) && isProxy
            && targets.allSatisfy { ownDirectories.contains(where: $0.hasPrefix) }
    }

    var onlyReadsVolumes: Bool {
        task.container.mounts.filter(\.isNamedVolume).allSatisfy(\.readOnly)
    }

    func eligibleNodes(as service: Service, in store: Store) -> Set<NodeID> {
        Set(TaskFit(Service(id: service.id, spec: self), in: store).eligibleNodes.map(\.id))
    }
}

extension Service {
    /// A service that does not exist yet, which starts like a stopped one.
    package init(planned spec: ServiceSpec) {
        var random = SeededGenerator(seed: UInt64(spec.name.checksum))
        self.init(id: ServiceID(using: &random), spec: spec.withoutMarker)
        if isReplicated { self.spec.mode = .replicated(replicas: 0) }
    }
}
