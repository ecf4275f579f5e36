import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Implements `network ls`.
struct NetworkList {
    private static let form = ListForm(
        titles: [
            "ID": "NETWORK ID", "Name": "NAME", "Driver": "DRIVER", "Scope": "SCOPE",
            "IPv4": "IPV4", "IPv6": "IPV6", "Internal": "INTERNAL", "Labels": "LABELS",
            "CreatedAt": "CREATED AT",
        ],
        columns: ["ID", "Name", "Driver", "Scope"],
        raw: [
            ("network_id:", "ID"), ("name:", "Name"), ("driver:", "Driver"), ("scope:", "Scope"),
        ]
    )

    /// A swarm network or a node-local network.
    private struct Entry {
        var id: String
        var name: String
        var driver: String
        var scope = "local"
        var hasIPv6 = false
        var isInternal = false
        var labels: [String: String] = [:]
        var created = Moment.zero
        var isUsed = false
    }

    let engine: TargetEngineState

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try line.filters()
        do throws(EngineError) {
            try filters.check(
                accepted: ["id", "name", "driver", "scope", "type", "label", "dangling"]
            )
            for type in filters["type"] where type != "custom" && type != "builtin" {
                throw EngineError(status: 400, message: "invalid filter: 'type'='\(type)'")
            }
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        let rows = entries.filter { keeps($0, filters) }.sorted {
            NaturalOrder.isLess($0.name, $1.name)
        }.map { row($0, isCut: !line.isOn("no-trunc")) }
        return ShellRun.Outcome(output: try Self.form.text(rows, ListForm.Request(line)))
    }

    private var entries: [Entry] {
        let used = Set(
            engine.store.services.flatMap { $0.spec.task.networks.map(\.target) }
        )
        let swarms = visible.map { network in
            Entry(
                id: network.id.description,
                name: network.name,
                driver: network.spec.driverName,
                scope: "swarm",
                hasIPv6: network.spec.ipv6,
                isInternal: network.spec.isInternal,
                labels: network.spec.labels,
                created: network.meta.createdAt,
                isUsed: used.contains(network.id)
            )
        }
        guard engine.snapshot.source.isSimulated, let machine = engine.member?.displayName else {
            return swarms
        }
        return swarms
            + PredefinedNetwork.all(on: machine).map {
                Entry(id: $0.id, name: $0.name, driver: $0.driver)
            }
    }

    /// The visible swarm networks: all of them on a manager, and those that its tasks use on a
    /// worker.
    private var visible: [Network] {
        // Hide the swarm's placeholders for predefined node-local networks.
        let all = engine.store.networks.filter {
            $0.spec.labels["com.docker.swarm.predefined"] != "true"
        }
        guard let node = engine.node, !engine.isManager else { return all }
        let here = Set(
            engine.store.tasks(on: node).filter(\.isLive).flatMap { $0.networks.map(\.network) }
        )
        return all.filter { here.contains($0.id) || $0.spec.ingress }
    }

    /// Applies the filters.
    ///
    /// As in the engine, the name of a swarm network must match exactly.
    private func keeps(_ network: Entry, _ filters: EngineFilters) -> Bool {
        let isOwn = network.scope == "local"
        let isBuiltIn = isOwn && !network.name.hasPrefix("docker_")
        return filters["name"].allow { isOwn ? network.name.contains($0) : network.name == $0 }
            && filters["id"].allow(network.id.hasPrefix)
            && filters["driver"].allow { $0 == network.driver }
            && filters["scope"].allow { $0 == network.scope }
            && filters["type"].allow { ($0 == "builtin") == isBuiltIn }
            && filters.allow("dangling", !network.isUsed && !isBuiltIn)
            && filters.allow(labels: network.labels)
    }

    private func row(_ network: Entry, isCut: Bool) -> TemplateRow {
        TemplateRow(
            "*network.networkContext",
            labels: network.labels,
            [
                "ID": .string(isCut ? String(network.id.prefix(12)) : network.id),
                "Name": .string(network.name),
                "Driver": .string(network.driver),
                "Scope": .string(network.scope),
                "IPv4": "true",
                "IPv6": .string("\(network.hasIPv6)"),
                "Internal": .string("\(network.isInternal)"),
                "Labels": TemplateRow.text(of: network.labels),
                "CreatedAt": .string(engine.timeText(network.created)),
            ]
        )
    }
}
