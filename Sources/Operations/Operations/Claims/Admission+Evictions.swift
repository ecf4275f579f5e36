import Basics
import ClusterSession
import Localization
import Scheduling
import SwarmModel
import SwarmStore

// What a change of a node does to the services with data.
extension Admission {
    /// `changed` is the node afterward, or `nil` if it leaves the swarm.
    func decide(_ command: ClusterCommand, changing node: Node, to changed: Node?) throws(Refusal)
        -> Decision
    {
        var decision = Decision(command: command)
        if node.spec.role == .manager, changed?.spec.role == .worker {
            decision.warnings = DockerSocketUse.warnings(forDemoting: node, in: store)
        }
        let evicted = evictedServices(from: node, becoming: changed).filter {
            $0.spec.marker?.kind != .maintenance
        }
        let endangered = evicted.filter { !location(of: $0).endangeredData(on: node.id).isEmpty }
        for service in endangered {
            if requester.accepted.stopsInPlace(service.name),
                location(of: service).discardHazard == nil
            {
                try stopInPlace(service, on: node, &decision)
                continue
            }
            // An operation has asked the user about its own risks.
            if requester.operation == nil {
                let isDrain = changed?.spec.availability == .drain
                let hazard = eviction(of: service, from: node, stopping: isDrain ? endangered : [])
                try judge([hazard], of: service, on: node.displayName, &decision)
            }
            if requester.accepted.accepts(.data, service: service.name, node: node.displayName) {
                release(service, from: node, &decision)
            }
        }
        guard requester.operation == nil, let changed else { return decision }
        for service in store.services where startsWithoutData(service, on: changed, whichWas: node)
        {
            let hazard = Hazard(
                .data,
                "\(service.name) waits for a node, and would start on \(node.displayName) without its data.",
                unless: "Add a constraint for the node with the data, or move the volume first."
            )
            try judge([hazard], of: service, on: node.displayName, &decision)
        }
        pinServices(gaining: changed, whichWas: node, &decision)
        return decision
    }

    /// Pins the running services whose own constraints are about to allow another node.
    private func pinServices(gaining changed: Node, whichWas node: Node, _ decision: inout Decision)
    {
        var after = store
        after.beginTransaction()
        after.put(changed)
        for service in store.services
        where service.spec.allows(changed) && !service.spec.allows(node) {
            guard let write = service.pinningOnceRunning(in: after, now: now),
                let pin = write.spec?.pin
            else { continue }
            decision.add(pin, to: service, in: store)
        }
    }

    /// Swarm enforces constraints only on active nodes (ENF-1), and a task on a lost node is already down.
    private func evictedServices(from node: Node, becoming changed: Node?) -> [Service] {
        guard node.status.state == .ready, node.spec.availability != .drain else { return [] }
        let tasks = store.tasks(on: node.id).filter { $0.isLive && $0.isDesired }
        return tasks.map(\.serviceID).uniqued().compactMap { store.service($0) }.filter { service in
            guard service.isReplicated else { return false }
            guard let changed, changed.spec.availability != .drain else { return true }
            return changed.spec.availability == .active && !service.spec.allows(changed)
        }
        .sorted { $0.name < $1.name }
    }

    private func startsWithoutData(_ service: Service, on changed: Node, whichWas node: Node)
        -> Bool
    {
        func accepts(_ node: Node) -> Bool { node.acceptsNewTasks && service.spec.allows(node) }
        guard !service.spec.task.container.mounts.isEmpty, service.spec.pin == nil,
            !store.waitingTasks(of: service.id).isEmpty, accepts(changed), !accepts(node)
        else { return false }
        let location = location(of: service)
        guard location.staysWithData, let homes = location.nodes,
            homes.count >= service.spec.mode.replicas ?? 0
        else { return false }
        // A machine that has rejoined has a new ID, and still has its volumes.
        let known = homes.compactMap { store.node($0) }
        return !known.isEmpty && !known.contains { $0.displayName == node.displayName }
    }

    private func eviction(of service: Service, from node: Node, stopping all: [Service]) -> Hazard {
        let location = location(of: service)
        if let discard = location.discardHazard { return discard }
        let data = location.endangeredData(on: node.id)
        let waitsForNode =
            !all.isEmpty && service.spec.pin == nil && service.isBound(to: node.id, in: store)
        let text: LocalizedText =
            waitsForNode
            ? "\(service.name) keeps its data on \(node.displayName), so it will be down until the node returns."
            : "\(service.name) would leave its data in \(Amount.list(data)) behind on \(node.displayName)."
        var choices = [location.volumeMove(from: node.id)].compactMap(\.self).map(\.text)
        if !all.isEmpty {
            let options = all.map { " --stop-in-place " + QuotedCommand.quoted($0.name) }
            let drain: QuotedCommand = "skep drain \(store.argument(for: node.id))"
            choices.insert(drain.text + options.joined(), at: 0)
        }
        let remedy: LocalizedText =
            switch choices.count {
            case 0: "Copy the data to another node first."
            case 1: "To keep the data, run \(choices[0])."
            default: "To keep the data, run \(choices[0]), or first run \(choices[1])."
            }
        return Hazard(.data, text, unless: remedy)
    }

    private func stopInPlace(_ service: Service, on node: Node, _ decision: inout Decision)
        throws(Refusal)
    {
        guard service.spec.pin == nil, let pin = service.pinChoice(in: store, now: now).pin else {
            return
        }
        guard service.canBePinnedAlone(in: store) else {
            return try judge(
                [service.unpinnableHazard],
                of: service,
                on: node.displayName,
                &decision
            )
        }
        decision.add(pin, to: service, in: store)
    }

    /// Moves the pin to another node, twice so that `docker service rollback` does not return it.
    private func release(_ service: Service, from node: Node, _ decision: inout Decision) {
        guard let kept = service.spec.pin?.nodes(in: store).filter({ $0.id != node.id }),
            let pin = service.pinChoice(in: store, now: now).pin(keeping: kept, avoiding: [node])
        else { return }
        let write = service.updating(to: service.spec.pinned(by: pin))
        decision.preparations += pin.labeling(in: store) + [write, write]
    }
}
