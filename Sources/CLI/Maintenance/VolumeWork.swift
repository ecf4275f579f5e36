import Basics
import ClusterSession
import Console
import FoundationEssentials
import NodeAccess
import NodeCalls
import Operations
import SwarmModel
import SwarmStore

/// Drives a ``VolumeMove`` from the command line, and copies the data when the move is ready.
struct VolumeWork: Sendable {
    /// The time that an interrupted move gets to start the service again.
    static let abortTime = Duration.seconds(30)
    /// The time that a service gets to start before the command returns.
    private static let startTimeout = Duration.seconds(300)

    let nodes: NodeWork
    let engines: NodeEngines
    let volume: String
    private let owner = UUID().uuidString

    init(nodes: NodeWork, engines: NodeEngines, volume: String) {
        (self.nodes, self.engines, self.volume) = (nodes, engines, volume)
    }

    private var progress: ProgressLine { nodes.progress }
    private static func text(_ bytes: Int64) -> String { PrunePlan.text(forSize: bytes) }

    private static func text(_ time: Duration) -> String {
        GoDuration.format(.seconds(max(1, (time / .seconds(1)).rounded())))
    }

    /// Checks the move, prints its expected downtime, and returns its size if known.
    func describe(_ plan: VolumeMovePlan) async throws -> Int64? {
        let name = plan.service.name
        let placement = try await nodes.session.placement(of: .next(plan.service.id))
        if let row = placement.rows.first(where: { $0.node == plan.target.id }),
            let rejection = row.rejection,
            rejection != .constraints
        {
            throw Failure("\(name) cannot run on \(plan.target.displayName): \(row.reason)")
        }
        let estimate = try await VolumeCopy(plan, owner: owner, engines: engines).inspect()
        let size = estimate.bytes.map(Self.text) ?? "size unknown"
        progress.note(
            "\(name): move \(plan.volumes.joined(separator: ", ")) (\(size)) from \(plan.source.displayName) to \(plan.target.displayName)"
        )
        guard let bytes = estimate.bytes, let rate = estimate.rate else {
            let cause =
                estimate.bytes == nil
                ? "the engine did not report the size" : "skep could not read from a running task"
            progress.note("expected downtime: unknown, because \(cause)")
            return estimate.bytes
        }
        // The data is read, written, and read again for the checksum.
        let time = Duration.seconds(Double(bytes) * 3 / rate)
        progress.note(
            "expected downtime: about \(Self.text(time)) at \(Self.text(Int64(rate)))/s, plus the time to stop and start \(name)"
        )
        return bytes
    }

    func move(_ plan: VolumeMovePlan, size: Int64?) async throws -> CommandEnd {
        let copy = VolumeCopy(plan, owner: owner, engines: engines)
        if !plan.isSwitched { try await copy.pullImage() }
        var move = VolumeMove(plan, owner: owner)
        let start = ContinuousClock.now
        do {
            try await follow(&move, named: plan.service.name) { $0.phase == .copying }
            if move.phase == .copying {
                try await run(copy, size: size)
                move.finishCopy()
            }
            try await follow(&move, named: plan.service.name) { $0.phase == .starting }
        } catch {
            move.abort(because: Task.isCancelled ? "skep was interrupted" : "\(error)")
        }
        // A canceled task cannot send the requests that start the service again.
        let (pending, isInterrupted) = (move, Task.isCancelled)
        let finish = Task { try await self.finish(pending, plan, copy, since: start) }
        return try await withTaskCancellationHandler {
            try await finish.value
        } onCancel: {
            if !isInterrupted { finish.cancel() }
        }
    }

    private func finish(
        _ pending: VolumeMove,
        _ plan: VolumeMovePlan,
        _ copy: VolumeCopy,
        since start: ContinuousClock.Instant
    ) async throws -> CommandEnd {
        var move = pending
        let (name, source, target) = (
            plan.service.name, plan.source.displayName, plan.target.displayName
        )
        if let failure = move.failure { progress.warn("skep: the move was aborted: \(failure)") }
        if move.failure != nil, !move.mayUseCopy {
            do {
                try await copy.discard()
            } catch {
                progress.warn(
                    "skep: cannot remove the incomplete copy on \(target): \(error.message)"
                )
            }
        }
        try await follow(&move, named: name) { _ in false }
        guard move.home == plan.target.id else {
            progress.warn(
                move.home == nil
                    ? "The data on \(source) is unchanged. Run skep status to check \(name)."
                    : "\(name) is running on \(source) again, with its data unchanged."
            )
            return .failed
        }
        if !plan.isSwitched {
            progress.note(
                "\(name) is running on \(target) after \(Self.text(.now - start)) of downtime"
            )
            progress.note(
                "\(source) still has the old data. Remove it with docker volume rm when you no longer need it."
            )
        }
        progress.warn(
            "Set the constraint \"\(plan.constraint)\" in your stack file before you deploy \(name) again."
        )
        return .done
    }

    func abort() async throws -> CommandEnd {
        let service = try VolumeMovePlan.service(
            of: volume,
            in: await nodes.session.snapshot().store
        )
        guard service.spec.marker?.kind == .volume else {
            throw Failure("volume \(volume) has no interrupted move")
        }
        var move = VolumeMove(aborting: service, owner: owner)
        try await follow(&move, named: service.name) { _ in false }
        let store = await nodes.session.snapshot().store
        guard move.failure == nil, let home = move.home.flatMap({ store.node($0) }) else {
            throw Failure(move.failure ?? "another client changed the service")
        }
        progress.note("\(service.name) is running on \(home.displayName)")
        for id in [home.id, service.spec.marker?.destination].compactMap(\.self).uniqued() {
            try await VolumeCopy.removeLeftovers(of: service, on: id, engines: engines)
        }
        return .done
    }

    private func run(_ copy: VolumeCopy, size: Int64?) async throws {
        var (stage, began, shown) = (
            VolumeCopy.Stage.copying, ContinuousClock.now, ContinuousClock.now
        )
        var copyTime = Duration.zero
        func rate(_ bytes: Int64, _ time: Duration) -> String {
            Self.text(Int64(Double(bytes) / max(0.001, time / .seconds(1)))) + "/s"
        }
        let totals = try await copy.run { next, bytes in
            if next != stage { (stage, copyTime, began, shown) = (next, .now - began, .now, .now) }
            guard .now - shown >= .seconds(1) else { return }
            shown = .now
            let total = size.map { " of \(Self.text(max($0, bytes)))" } ?? ""
            progress.show("\(stage): \(Self.text(bytes))\(total), \(rate(bytes, .now - began))")
        }
        progress.note(
            "copied \(totals.entries) files and directories (\(Self.text(totals.bytes))) at \(rate(totals.bytes, copyTime)), and the checksums match"
        )
    }

    /// Steps the move until it is over, or until the condition holds.
    private func follow(
        _ move: inout VolumeMove,
        named name: String,
        until isReached: (VolumeMove) -> Bool
    )
        async throws
    {
        let deadline = ContinuousClock.now + Self.startTimeout
        while !move.isOver, !isReached(move) {
            let snapshot = await nodes.session.snapshot()
            for command in snapshot.lostContact == nil
                ? move.step(snapshot.store, now: snapshot.now) : []
            {
                let (result, now) = try await nodes.send(command)
                move.receive(result, now: now)
            }
            if move.isOver || isReached(move) { return }
            let problem = snapshot.lostContact?.reason ?? move.lastError
            progress.show(
                "\(name): " + (move.phase == .stopping ? "stopping" : "starting")
                    + (problem.map { " (\($0))" } ?? "")
            )
            guard move.phase == .stopping || .now < deadline else {
                throw Failure(
                    "\(name) has not started yet. Run skep why \(name) for the reason, and skep cleanup once it runs."
                )
            }
            try await Task.sleep(for: .milliseconds(100))
        }
    }
}
