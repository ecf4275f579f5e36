import Basics
import ClusterSession
import Localization
import NodeAccess
import NodeCalls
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
    let owner = OperationOwner.current()

    var progress: ProgressLine { nodes.progress }
    private static func text(_ bytes: Int64) -> String { Amount.bytes(bytes) }

    static func text(_ time: Duration) -> String {
        GoDuration.format(.seconds(max(1, (time / .seconds(1)).rounded())))
    }

    /// Checks the move, prints its expected downtime, and returns its size if known.
    func describe(_ plan: VolumeMovePlan) async throws -> Int64? {
        let name = plan.service.name
        let estimate = try await VolumeCopy(plan, owner: owner.id, engines: engines)
            .inspect(accepting: accepted)
        let size = estimate.bytes.map(Self.text) ?? "size unknown"
        progress.note(
            "\(name): move \(plan.volumes.joined(separator: ", ")) (\(size)) from \(plan.source.displayName) to \(plan.target.displayName)"
        )
        if let warning = plan.otherCopiesWarning { progress.warn(warning) }
        if !plan.replaced.isEmpty {
            progress.warn(
                "The old copy of \(plan.replaced.joined(separator: ", ")) on \(plan.target.displayName) will be replaced."
            )
        }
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

    func move(_ plan: VolumeMovePlan, isDryRun: Bool, asks: Bool) async throws -> SkepExitCode {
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

    private func move(_ plan: VolumeMovePlan, size: Int64?) async throws -> SkepExitCode {
        let copy = VolumeCopy(plan, owner: owner.id, engines: engines)
        if !plan.isSwitched { try await copy.prepare() }
        let start = ContinuousClock.now
        let name = plan.service.name
        let source = plan.source.displayName
        let target = plan.target.displayName
        let move = try await run(
            VolumeMove(plan, owner: owner),
            of: plan.service,
            target: plan.target.id
        ) {
            try await self.copy(copy, size: size, $0)
        }
        guard move.home == plan.target.id else {
            progress.warn(
                move.home == nil
                    ? "The data on \(source) is unchanged. Run skep operations and skep status to check \(name)."
                    : "\(name) is running on \(await self.name(of: move.home)) again, with its data unchanged."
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

    func abort() async throws -> SkepExitCode {
        let service = try VolumeMovePlan.service(
            of: volume,
            in: await nodes.session.snapshot().store
        )
        guard let marker = service.spec.marker, marker.kind == .volume else {
            throw CLIError("volume \(volume) has no interrupted move")
        }
        let acceptsDataLoss = accepted.accepts(.data, service: service.name, node: volume)
        let abort = VolumeMove(aborting: service, acceptsDataLoss: acceptsDataLoss, owner: owner)
        let move = try await run(abort, of: service, target: marker.destination) { _ in }
        guard let home = move.home else {
            await warnOfPartialRestore()
            return .failed
        }
        progress.note("\(service.name) is running on \(await name(of: home))")
        await engines.removeReaders(of: service.spec.namedVolumes, on: home)
        return .done
    }

    func name(of node: NodeID?) async -> String {
        let store = await nodes.session.snapshot().store
        return node.flatMap { store.node($0) }?.displayName ?? "its node"
    }

    /// Runs a move to its end, and reports why it was aborted and what it left behind.
    func run(
        _ move: VolumeMove,
        of service: Service,
        target: NodeID?,
        copy: @escaping @Sendable (TransferProgress) async throws -> Void
    ) async throws -> VolumeMove {
        let transfer = TransferProgress(progress)
        let subject = (move.plan?.transfer ?? service.spec.marker?.transfer)?.verb ?? "move"
        var reportedFailure: String?
        var loop = OperationLoop<VolumeMove>(session: nodes.session, progress: progress)
        loop.interval = .milliseconds(100)
        loop.perform = { effect, move in
            guard effect == .copyVolumes else {
                return await removePartialCopy(of: service, on: target, onlyOwn: move.isTakenOver)
            }
            do { try await copy(transfer) } catch {
                return transfer.hasChangedVolume ? .failed("\(error)") : .declined("\(error)")
            }
            return .succeeded
        }
        loop.report = { [loop] runner, snapshot in
            runner.operation.transferredBytes = transfer.totalBytes
            if let failure = runner.failure, failure != reportedFailure {
                reportedFailure = failure
                progress.warn("skep: the \(subject) was aborted: \(failure)")
            }
            if [.stopping, .starting].contains(runner.phase) { loop.show(runner, snapshot) }
        }
        var runner = OperationRunner(move, accepted: accepted)
        var interruption: (any Error)?
        do { try await loop.run(&runner) } catch { interruption = error }
        if case .left(let reason) = runner.partialCopy {
            progress.warn(
                "skep: cannot remove the partial copy on \(await name(of: target)): \(reason). Run skep cleanup later."
            )
        }
        // An interrupted move still reports where the service runs.
        if let interruption, runner.home == nil { throw interruption }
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
            "copied \(totals.entries) files and directories (\(Self.text(totals.bytes))) at \(rate). The copy matches the archive that the source's engine sent."
        )
    }
}

extension ChangeOptions {
    /// Runs a subcommand of `skep volume`, which needs time to start its service after an interruption.
    func run(
        onVolume volume: String,
        accepting accepted: [RiskAcceptance],
        in console: HostingConsole?,
        _ body: @escaping @Sendable (VolumeRunner) async throws -> SkepExitCode
    ) async throws {
        var run = script(in: console)
        run.shutdownTime = VolumeRunner.abortTime
        try await run.run { [progress = run.progress] session in
            if !isDryRun { try await session.writeGate.check() }
            try await session.snapshot().requireAccess(to: ["config"])
            guard await !session.snapshot().hasRealReplicas else {
                throw CLIError(
                    "the nodes of a local cluster have no engines to copy volumes between"
                )
            }
            let nodes = NodeRunner(session: session, progress: progress)
            return try await NodeEngines.using(session) { engines in
                try await body(
                    VolumeRunner(nodes: nodes, engines: engines, volume: volume, accepted: accepted)
                )
            }
        }
    }
}
