import Basics
import ClusterSession
import Forecasting
import Localization
import Operations
import POSIX
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// `skep what-if --all`: loses each zone and each node on a copy of one snapshot.
struct FireDrill {
    private struct Target {
        let name: String
        let isZone: Bool
        let nodes: [Node]

        var title: String { isZone ? "zone \(name)" : name }
    }

    private(set) var report = CommandReport(
        schema: "skep.what-if-all/1",
        list: "Results",
        titles: ["IF LOST", "RESULT"]
    )
    private(set) var hasWeakness = false

    init(of snapshot: ClusterSnapshot, progress: ProgressLine) async throws {
        let cluster = ClusterState(snapshot, receivedAt: .now)
        let start = ContinuousClock.now
        // Its seed is fixed, unlike the random state of a running simulation.
        let forecaster = MirrorForecaster { .now - start }
        let targets = Self.targets(in: cluster)
        for (index, target) in targets.enumerated() {
            progress.show(
                "losing \(target.title) on a copy (\(index + 1) of \(targets.count))",
                changes: []
            )
            let nodes = target.nodes.filter { $0.status.state != .down }.map(\.id)
            guard !nodes.isEmpty else {
                add(target, nil)
                continue
            }
            let forecast = try await forecaster.forecast(
                NodeLoss.request(losing: nodes),
                of: snapshot
            )
            try Task.checkCancellation()
            add(target, NodeLoss(of: nodes, forecast, before: snapshot.store))
        }
        let failing = ExistingFailures(in: cluster)
        report.facts = [
            .init(key: "Status", value: .string(hasWeakness ? "failure" : "well")),
            .init(key: "AlreadyFailing", value: .strings(failing.names)),
        ]
        if let text = failing.text() { report.remarks.append(.init(text.english, .dim)) }
        if let text = NodeLoss.unjudgedMounts(in: snapshot.store) {
            report.remarks.append(.init(text.english, .dim))
        }
        if hasWeakness {
            report.remarks.append(
                .init("To fix or accept a weakness, run skep what-if NODE fails.", .dim)
            )
        }
    }

    private static func targets(in cluster: ClusterState) -> [Target] {
        let zones = (cluster.zonings.first ?? [:]).sorted { NaturalOrder.isLess($0.key, $1.key) }
        let nodes = cluster.nodeOrder.compactMap { cluster.store.node($0) }
        return zones.map { Target(name: $0.key, isZone: true, nodes: $0.value) }
            + nodes.map { Target(name: $0.displayName, isZone: false, nodes: [$0]) }
    }

    /// Adds a row, with no loss if the target is already down.
    private mutating func add(_ target: Target, _ loss: NodeLoss?) {
        let weaknesses = loss?.weaknesses ?? []
        var result = loss == nil ? "already down" : "all services recover"
        var cell =
            loss == nil ? CommandReport.Cell("- " + result, .dim) : .init("✓ " + result, .good)
        if let texts = loss?.texts, !texts.isEmpty {
            hasWeakness = hasWeakness || !weaknesses.isEmpty
            result = texts.map(\.english).joined(separator: "; ")
            cell = weaknesses.isEmpty ? .init("· " + result, .dim) : .init("✗ " + result, .bad)
        }
        report.rows.append(
            CommandReport.Row(
                name: target.title,
                json: [
                    "Kind": .string(target.isZone ? "zone" : "node"), "Name": .string(target.name),
                    "Nodes": .strings(target.nodes.map(\.displayName)), "Result": .string(result),
                    "Weaknesses": .array(weaknesses.map(Self.json)),
                    "Accepted": .array((loss?.accepted ?? []).map(Self.json)),
                ],
                cells: [.init(target.title), cell]
            )
        )
    }

    private static func json(_ weakness: Risk) -> JSONValue {
        [
            "Kind": .string(NodeLoss.kind(of: weakness)),
            "Service": weakness.service.map { .string($0) } ?? .null,
            "Message": .string(weakness.text.english), "Fix": .string(weakness.fixes.text.english),
        ]
    }
}
