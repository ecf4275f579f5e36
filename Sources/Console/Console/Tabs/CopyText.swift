import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    /// Whether the cluster is a simulated copy of another, which nothing in this tab may reach.
    var isCopy: Bool { (history.past?.present ?? cluster)?.snapshot.origin != nil }
}

/// The page that says what a copy assumes, and where the data is.
enum CopyText {
    static func lines(_ cluster: ClusterState) -> [Line] {
        guard let origin = cluster.snapshot.origin else { return [] }
        let time = Age.timeOfDay(
            nanoseconds: cluster.snapshot.wallTime(of: origin.takenAt).nanoseconds
        )
        let assumptions: [LocalizedText] = [
            "Containers start, stop and fail as their recent tasks did. A new image is assumed to work.",
            "To play a bad release, use the tag crash, unhealthy or missing.",
            "A service stays healthy while a service that it needs, such as its database, is down.",
            "Every node has every image. Links and disks have no delay.",
            "Where several nodes fit, Swarm can choose another one.",
            "An update that was waiting for a node is paused.",
            "Logs, usage and responses are simulated. Secrets and volumes are empty.",
            "Gates, node commands, plugins and URL probes do not run.",
        ]
        return [
            Line("This is a simulated copy of \(origin.name), taken at \(time).", .title),
            Line("It cannot reach the swarm, and is discarded when you close the tab."),
            Line("Afterward, :history lists what you did, and :save FILE saves that list."),
            Line("Press Esc to start. :rehearse shows this page again.", .key),
            Line(), Line("Assumptions", .heading),
        ] + assumptions.map { Line("  ".safe) + Line($0) } + data(in: cluster)
    }

    private static func data(in cluster: ClusterState) -> [Line] {
        let store = cluster.store
        var lines: [Line] = []
        for service in cluster.serviceOrder.compactMap({ store.service($0) }) {
            let location = DataLocation(
                of: service,
                inventories: cluster.inventories,
                in: store,
                now: cluster.snapshot.now
            )
            let names = location.dataOnNode
            guard !names.isEmpty else { continue }
            let running = store.tasks(of: service.id).filter(\.isServing).compactMap(\.nodeID)
            let nodes = (location.localData.isEmpty ? running : location.nodes)?.uniqued().map {
                cluster.nodeName($0).string
            }
            let place: LocalizedText =
                nodes.map { $0.isEmpty ? "no data yet" : "\(Amount.list($0))" }
                ?? "no node is known"
            lines.append([
                Span("  \(service.name) (\(names.joined(separator: ", "))): ".safe),
                Span(place, .accent),
            ])
        }
        let silent = cluster.nodeOrder.filter { cluster.inventories[$0] == nil }.map {
            cluster.nodeName($0).string
        }
        if !silent.isEmpty {
            lines.append(
                Line("  ".safe)
                    + Line(
                        "The volumes of \(Amount.list(silent, limit: 5)) could not be listed.",
                        .warn
                    )
            )
        }
        return lines.isEmpty ? [] : [Line(), Line("Nodes with data", .heading)] + lines
    }
}
