package import Basics
package import ClusterSession
package import SwarmModel

/// Runs an operation, and owns its admission, retries, deadlines and cancellation.
///
/// The console, the subcommands, dry runs and the simulator only send the runner's commands,
/// perform the operation's effects and show its progress.
@dynamicMemberLookup
package struct OperationRunner<Operation: ClusterOperation>: Sendable {
    package var operation: Operation
    /// Whether the runner only follows the operation's progress and sends nothing.
    package var isReadOnly = false
    /// The first reason for which the runner stopped the operation.
    package private(set) var stopReason: StopReason?
    /// The first error that a retry cannot fix.
    package private(set) var rejection: String?

    private let accepted: [RiskAcceptance]
    private let timeout: Duration?
    private var gate = CommandGate()
    /// ``Admission`` can change a command before it is sent.
    private var unanswered: [(planned: ClusterCommand, sent: ClusterCommand)] = []
    private var startedAt: WallTime?
    private var lastProgress: (status: String, time: WallTime)?
    private var cleanupDeadline: WallTime?
    private var isAbandoned = false

    /// - Parameters:
    ///   - operation: The operation.
    ///   - accepted: The risks that the user has accepted.
    ///   - timeout: The time after which the operation is stopped, or `nil` for no limit.
    package init(_ operation: Operation, accepted: [RiskAcceptance] = [], timeout: Duration? = nil)
    {
        self.operation = operation
        self.accepted = accepted
        self.timeout = timeout
    }

    package subscript<Value>(dynamicMember path: KeyPath<Operation, Value>) -> Value {
        operation[keyPath: path]
    }

    /// Whether the operation has ended, or has used up its time for cleaning up.
    package var isOver: Bool { operation.isOver || isAbandoned }
    /// Whether the operation waits to see or to retry one of its last commands.
    package var awaitsResult: Bool { !gate.isEmpty }

    /// Why the last commands failed.
    ///
    /// The runner tries again.
    package var lastError: String? { gate.lastError }

    /// Returns the commands to send now.
    ///
    /// Call ``receive(_:of:now:)`` once for each of them.
    ///
    /// - Parameters:
    ///   - snapshot: The latest state of the cluster.
    ///   - time: The clock that deadlines use. The default is the cluster's clock.
    /// - Returns: The commands that ``Admission`` allows.
    package mutating func step(_ snapshot: ClusterSnapshot, at time: WallTime? = nil)
        -> [AdmittedCommand]
    {
        checkDeadlines(at: time ?? snapshot.wallTime(of: snapshot.now))
        guard !isAbandoned else { return [] }
        defer { operation.observe(snapshot) }
        let canSend = !isReadOnly && snapshot.lostContact == nil
        guard canSend, gate.isOpen(snapshot.store, now: snapshot.now) else { return [] }
        let commands = gate.send(operation.step(snapshot), now: snapshot.now)
        var admitted: [AdmittedCommand] = []
        for command in commands {
            let isUserChange = operation.isUserChange(command)
            var requester = Requester(
                isUserChange ? nil : operation.claim ?? .rollout,
                accepting: accepted
            )
            requester.isPlanned = !isUserChange
            requester.rollsBack = operation.isUndo || command.startsRollback
            do {
                let draft = ChangeDraft(commands: [command], isAutomatic: !operation.isUndo)
                let allowed = try ChangePlan(
                    draft,
                    by: requester,
                    in: snapshot.store,
                    now: snapshot.now
                ).admitted()
                admitted += allowed
                unanswered += allowed.map { (command, $0.command) }
            } catch {
                deliver(.failure(error.engineError), of: command, now: snapshot.now)
            }
        }
        return admitted
    }

    /// Reports a response.
    ///
    /// Pass its `command` if responses can arrive in another order.
    package mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand? = nil,
        now: Moment
    ) {
        guard let index = unanswered.firstIndex(where: { command == nil || $0.sent == command })
        else { return }
        deliver(result, of: unanswered.remove(at: index).planned, now: now)
    }

    private mutating func deliver(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand,
        now: Moment
    ) {
        if case .failure(let error) = result, error.isPermanent {
            rejection = rejection ?? error.message
        }
        switch operation.receive(result, of: command) {
        case .now: gate.release(command)
        case .later: gate.receive(result, now: now)
        }
    }

    package mutating func stop(_ reason: StopReason) {
        stopReason = stopReason ?? reason
        operation.stop(reason)
    }

    private mutating func checkDeadlines(at time: WallTime) {
        guard !operation.isOver else { return }
        let start = startedAt ?? time
        startedAt = start
        if stopReason == nil, let timeout, time - start >= timeout {
            stop(.timedOut(timeout))
            // An undo can take as long as the change that it undoes.
            cleanupDeadline = time + max(timeout, operation.cleanupTime)
        }
        if let limit = exceededStallTimeout(at: time) { stop(.stalled(limit)) }
        guard let stopReason, stopReason != .canceled else { return }
        let deadline = cleanupDeadline ?? time + operation.cleanupTime
        cleanupDeadline = deadline
        isAbandoned = time >= deadline
    }

    private mutating func exceededStallTimeout(at time: WallTime) -> Duration? {
        guard let limit = operation.stallTimeout else {
            lastProgress = nil
            return nil
        }
        guard let last = lastProgress, last.status == operation.status else {
            lastProgress = (operation.status, time)
            return nil
        }
        guard time - last.time > limit else { return nil }
        lastProgress = nil
        return limit
    }
}
