import ClusterSession
import Operations
import SwarmModel

/// Moves a service to another node together with its data.
package struct MoveVolume: VolumeProcedure {
    let volume: String
    private let from: String?
    /// The target node, or `nil` to abort an interrupted move.
    private let to: String?
    package var ignoresBinds = false
    package var isConfirmed = false

    package init(_ volume: String, from: String?, to: String?) {
        self.volume = volume
        self.from = from
        self.to = to
    }

    package var asksFirst: Bool { to != nil && !isConfirmed }

    package var arguments: [String] {
        [
            "volume", "move", to.map { "--to=\($0)" } ?? "--abort", from.map { "--from=\($0)" },
            "--", volume,
        ].compactMap(\.self)
    }

    func run(_ runner: VolumeRunner, isDryRun: Bool) async throws -> Outcome {
        guard let to else { return isDryRun ? .done : try await runner.abort() }
        var source: Node?
        if let from { source = try await runner.nodes.node(called: from) }
        let plan = try VolumeMovePlan(
            volume: volume,
            to: try await runner.nodes.node(called: to),
            from: source,
            ignoresBinds: ignoresBinds,
            in: await runner.nodes.session.snapshot().store
        )
        return try await runner.move(plan, isDryRun: isDryRun, asks: !isConfirmed)
    }
}
