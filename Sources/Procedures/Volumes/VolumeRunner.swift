import Basics
import ClusterSession
import Localization
import NodeAccess
import Operations
import SwarmModel
import SwarmStore

/// Performs the effects of a ``VolumeMove``, and prints its progress.
struct VolumeRunner: Sendable {
    /// The time that an interrupted move gets to start the service again.
    static let abortTime = Duration.seconds(30)
    /// The time limit for removing a partial copy, because its node may be unreachable.
    private static let removalTimeout = Duration.seconds(20)

    let nodes: NodeRunner
    let engines: NodeEngines
    let volume: String
    let accepted: [RiskAcceptance]
    /// Whether the user has already read the size and the expected downtime of the move.
    var isDescribed = false
    let owner = OperationOwner.current()

    var progress: any FrontEnd { nodes.progress }
    private static func text(_ bytes: Int64) -> String { Amount.bytes(bytes) }

    static func text(_ time: Duration) -> String {
        GoDuration.format(.seconds(max(1, (time / .seconds(1)).rounded())))
    }

    /// Checks the move, prints its expected downtime, and returns its size if known.
    func describe(_ plan: VolumeMovePlan) async throws -> Int64? {
        let name = plan.service.name
        let estimate = try await VolumeCopy(plan, owner: owner.id, engines: engines)
            .inspect(accepting: accepted)
        try await checkAnonymousData(
            of: [plan],
            await NodeEngines.inventories(for: [plan.service], in: nodes.session)
        )
        if !isDescribed {
            let size = estimate.bytes.map(Self.text) ?? "size unknown"
            progress.note(
                "\(name): move \(plan.volumes.joined(separator: ", ")) (\(size)) from \(plan.source.displayName) to \(plan.target.displayName)"
            )
        }
        if let warning = plan.otherCopiesWarning { progress.warnOnce(warning) }
        if !plan.replaced.isEmpty {
            progress.warnOnce(
                "The old copy of \(plan.replaced.joined(separator: ", ")) on \(plan.target.displayName) will be replaced."
            )
        }
        if isDescribed { return estimate.bytes }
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

    func move(_ plan: VolumeMovePlan, isDryRun: Bool, asks: Bool) async throws -> Outcome {
        if plan.isSwitched { return isDryRun ? .done : try await move(plan, size: nil) }
        try ChangePlan(
            using: [.volumes(plan)],
            by: Requester(.volumeMove, accepting: accepted),
            in: await nodes.session.snapshot()
        ).checked()
        let size = try await describe(plan)
        if isDryRun { return .done }
        if asks, try await !progress.ask("Stop \(plan.service.name) and move it?") {
            progress.note("nothing was changed")
            return .failed
        }
        return try await move(plan, size: size)
    }

    private func move(_ plan: VolumeMovePlan, size: Int64?) async throws -> Outcome {
        let copy = VolumeCopy(plan, owner: owner.id, engines: engines)
        if !plan.isSwitched { try await copy.prepare() }
        let start = ContinuousClock.now
        let name = plan.service.name
        let source = plan.source.displayName
        let target = plan.target.displayName
        let group = try await run(
            [VolumeMove(plan, owner: owner)],
            of: plan.service,
            target: plan.target.id
        ) {
            try await self.copy(copy, size: size, $0)
        }
        let move = group.moves[0]
        guard move.home == plan.target.id else {
            progress.warn(
                move.home == nil
                    ? "The data on \(source) is unchanged. Run skep operations and skep status to check \(name)."
                    : "\(name) is running on \(await self.name(of: move.home)) again, with its data unchanged."
            )
            return .failed
        }
        if !plan.isSwitched {
            // A resumed move has not seen the start of the outage, which the history has.
            let isResumed = plan.service.spec.marker?.kind == .volume
            let downtime = isResumed ? "" : " after \(Self.text(.now - start)) of downtime"
            progress.note(
                plan.service.userSpec.mode.replicas == 0
                    ? "\(name) stays stopped, and its data is now on \(target)"
                    : "\(name) is running on \(target)\(downtime)"
            )
            progress.note(
                "\(source) still has the old data. Remove it with docker volume rm when you no longer need it."
            )
        }
        progress.warn(
            "Set the constraint \"\(plan.constraint)\" in your stack file before you deploy \(name) with docker."
        )
        return .done
    }

    func abort() async throws -> Outcome {
        let store = await nodes.session.snapshot().store
        let held = store.services.users(ofVolume: volume).filter { $0.spec.marker?.kind == .volume }
        guard let service = held.first, let marker = service.spec.marker else {
            throw RunError("volume \(volume) has no interrupted move")
        }
        if let restore = try await VolumeRestore(resuming: overwrittenUser(in: store), self) {
            return try await restore.cancel()
        }
        let aborts = held.map { service in
            let acceptsDataLoss = accepted.accepts(.data, service: service.name, node: volume)
            return VolumeMove(aborting: service, acceptsDataLoss: acceptsDataLoss, owner: owner)
        }
        let group = try await run(aborts, of: service, target: marker.destination) { _ in }
        for (service, move) in zip(held, group.moves) {
            guard let home = move.home else { continue }
            progress.note("\(service.name) is running on \(await name(of: home))")
            await engines.removeReaders(of: service.spec.namedVolumes, on: home)
        }
        if await isIncomplete {
            await warnOfPartialRestore()
        } else if marker.transfer?.staged != nil,
            let node = (marker.destination ?? marker.node).flatMap({ store.node($0) }),
            let target = try? await NodeVolume(volume, on: node, owner: owner.id, engines: engines)
        {
            await removeStagedCopies(of: target)
        }
        return group.moves.allSatisfy { $0.home != nil } ? .done : .failed
    }

    func name(of node: NodeID?) async -> String {
        let store = await nodes.session.snapshot().store
        return node.flatMap { store.node($0) }?.displayName ?? "its node"
    }

    /// Runs moves to their end, and reports why they were aborted and what they left behind.
    ///
    /// `didCopy` runs while the services of a backup or a restore start again.
    func run(
        _ moves: [VolumeMove],
        of service: Service,
        target: NodeID?,
        copy: @escaping @Sendable (TransferProgress) async throws -> Void,
        didCopy: @escaping @Sendable () async throws -> Void = {}
    ) async throws -> VolumeMoveGroup {
        let transfer = TransferProgress(progress)
        let subject = (moves.first?.plan?.transfer ?? service.spec.marker?.transfer)?.verb ?? "move"
        var reportedFailure: String?
        var completion: Task<Void, any Error>?
        var loop = OperationLoop<VolumeMoveGroup>(session: nodes.session, progress: progress)
        loop.interval = .milliseconds(100)
        loop.perform = { effect, group in
            guard effect == .copyVolumes else {
                return await removePartialCopy(
                    of: service,
                    on: target,
                    onlyOwn: group.moves.contains(where: \.isTakenOver)
                )
            }
            do { try await copy(transfer) } catch {
                return transfer.hasChangedVolume ? .failed("\(error)") : .declined("\(error)")
            }
            return .succeeded
        }
        loop.report = { [loop] runner, snapshot in
            runner.operation.report(transferredBytes: transfer.totalBytes)
            if runner.hasCopied, completion == nil { completion = Task { try await didCopy() } }
            if let failure = runner.failure, failure != reportedFailure {
                reportedFailure = failure
                progress.warn(
                    runner.hasCopied
                        ? "skep: \(failure)" : "skep: the \(subject) was aborted: \(failure)"
                )
            }
            if runner.isCopying, Task.isCancelled {
                progress.warnOnce(
                    "skep is finishing the copy, because the old data may be gone. If it exits first, run skep operations resume volume-restore/\(service.name)."
                )
            }
            if runner.moves.contains(where: { [.stopping, .starting].contains($0.phase) }) {
                loop.show(runner, snapshot)
            }
        }
        var runner = OperationRunner(VolumeMoveGroup(moves), accepted: accepted)
        var interruption: (any Error)?
        do { try await loop.run(&runner) } catch { interruption = error }
        try await completion?.value
        if case .left(let reason) = runner.moves.first?.partialCopy {
            progress.warn(
                "skep: cannot remove the partial copy on \(await name(of: target)): \(reason). Run skep cleanup later."
            )
        }
        // An interrupted move still reports where the service runs.
        if let interruption, runner.moves.allSatisfy({ $0.home == nil }) { throw interruption }
        return runner.operation
    }

    private func removePartialCopy(of service: Service, on target: NodeID?, onlyOwn: Bool) async
        -> OperationEffect.Result
    {
        guard let target else { return .succeeded }
        let (results, sink) = AsyncStream.makeStream(of: OperationEffect.Result.self)
        // A task group would wait for a request that cannot be canceled.
        let tasks = [
            Task {
                do throws(EngineError) {
                    let attempt = onlyOwn ? owner.id : nil
                    try await engines.removePartialCopies(
                        of: service.spec.namedVolumes,
                        on: target,
                        by: attempt
                    )
                    sink.yield(.succeeded)
                } catch {
                    sink.yield(.failed(error.message))
                }
            },
            Task {
                try? await Task.sleep(for: Self.removalTimeout)
                sink.finish()
            },
        ]
        defer { for task in tasks { task.cancel() } }
        for await result in results { return result }
        return .failed("the node does not respond")
    }

    private func copy(_ copy: VolumeCopy, size: Int64?, _ transfer: TransferProgress) async throws {
        var rate = ""
        let totals = try await copy.run { stage, bytes in
            if stage == .verifying, rate.isEmpty { rate = transfer.rate }
            transfer.show("\(stage)", bytes, of: size)
        }
        progress.note(
            "copied \(ArchiveSummary.count(totals.entries)) (\(Self.text(totals.bytes))) at \(rate). The copy matches the archive that the source's engine sent."
        )
    }
}
