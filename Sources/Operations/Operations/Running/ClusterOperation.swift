package import Basics
package import ClusterSession
package import SwarmModel
package import SwarmStore

/// A change that takes several commands, which an ``OperationRunner`` runs.
///
/// An operation derives its next step from the cluster's state and stores its intent in the
/// cluster. A lost response, a new leader or a restart of skep therefore does not affect the
/// result.
package protocol ClusterOperation: Sendable {
    /// The claim that the operation holds, or `nil` if it only completes or reverts markers.
    var claim: Claim.Kind? { get }
    var isOver: Bool { get }
    /// The progress on one line.
    var status: String { get }
    /// The work outside the swarm that the operation is waiting for.
    var effects: [OperationEffect] { get }
    /// How long ``status`` may stay the same in the current phase, or `nil` for no limit.
    var stallTimeout: Duration? { get }
    /// How long the operation may continue after an interruption or a timeout.
    var cleanupTime: Duration { get }
    /// Whether the operation continues only after the user has made a decision.
    var needsDecision: Bool { get }
    /// Whether the user has asked for the rollbacks that the operation sends.
    var isUndo: Bool { get }
    /// The parts of the work that were not possible.
    var obstacles: [Obstacle] { get }

    /// Returns the commands to send now. They do not depend on each other.
    ///
    /// This is called only when the snapshot shows the result of all earlier commands.
    mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand]
    /// Updates the progress. This is called last for every snapshot, even without a step.
    mutating func observe(_ snapshot: ClusterSnapshot)
    /// Reports the result of one command.
    mutating func receive(_ result: Result<CommandOutcome, EngineError>)
    /// Replaces ``receive(_:)`` in an operation that tracks its commands itself.
    mutating func receive(_ result: Result<CommandOutcome, EngineError>, of command: ClusterCommand)
        -> NextStep

    /// Whether ``Admission`` checks the command as if the user had sent it alone.
    func isUserChange(_ command: ClusterCommand) -> Bool
    /// Reports the result of one of the ``effects``.
    mutating func finish(_ effect: OperationEffect, _ result: OperationEffect.Result, now: Moment)
    /// Makes the operation end early. It can take further steps to leave the cluster safe.
    mutating func stop(_ reason: StopReason)
}

extension ClusterOperation {
    package var claim: Claim.Kind? { nil }
    package var effects: [OperationEffect] { [] }
    package var stallTimeout: Duration? { nil }
    package var cleanupTime: Duration { .seconds(3) }
    package var needsDecision: Bool { false }
    package var isUndo: Bool { false }
    package var obstacles: [Obstacle] { [] }

    package mutating func observe(_ snapshot: ClusterSnapshot) {}

    package func isUserChange(_ command: ClusterCommand) -> Bool { false }

    package mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand
    ) -> NextStep {
        receive(result)
        return .later
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>) {
        if case .failure(let error) = result, error.isPermanent { stop(.failed(error.message)) }
    }

    package mutating func finish(
        _ effect: OperationEffect,
        _ result: OperationEffect.Result,
        now: Moment
    ) {}
}

/// When an operation takes its next step after a response.
package enum NextStep: Sendable {
    case now
    /// Once a snapshot shows the change, or after a pause if the command has failed.
    case later
}

/// Work that an operation needs from its front end, because it is not a request to the managers.
package enum OperationEffect: Hashable, Sendable {
    package enum Result: Hashable, Sendable {
        case succeeded
        case failed(String)
        /// The effect has failed before it changed anything.
        case declined(String)
        /// The user's command ended with this exit code.
        case exited(Int32)
    }

    /// Checks that draining the node has no risk that the user has not accepted.
    case checkRisks(NodeID)
    case runCommand(NodeID)
    /// Checks that a node works after maintenance.
    case verifyNode(NodeID)
    case copyVolumes
    case removePartialCopy
    case runGates(Canary.StepID)
    /// Checks that the builds of these earlier releases still exist.
    case checkImages([ServiceSpec])
}

/// Why an operation ends early.
package enum StopReason: Hashable, Sendable, CustomStringConvertible {
    /// The user wants the operation's changes to be reverted.
    case canceled
    /// This skep is exiting, and another one may resume the operation.
    case interrupted
    case timedOut(Duration)
    case stalled(Duration)
    case failed(String)

    package var description: String {
        switch self {
        case .canceled: "it was canceled"
        case .interrupted: "skep was interrupted"
        case .timedOut(let timeout): "timed out after \(GoDuration.format(timeout))"
        case .stalled(let timeout): "no progress for \(GoDuration.format(timeout))"
        case .failed(let message): message
        }
    }
}

extension EngineError {
    /// Whether a retry would fail too, as it does on a read-only cluster.
    package var isPermanent: Bool { [400, 401, 403].contains(status) }

    /// A conflict or a missing object can result from an earlier attempt whose response was lost.
    var endsDeployment: Bool {
        !isTransient && self != .outOfSequence && ![404, 409].contains(status)
    }
}

extension Service {
    /// The command that replaces this version of the spec.
    package func updating(to spec: ServiceSpec) -> ClusterCommand {
        .updateService(id, version: meta.version, spec: spec)
    }
}

extension ClusterCommand {
    /// The spec of the service that the command creates or updates.
    package var spec: ServiceSpec? {
        switch self {
        case .createService(let spec), .updateService(_, _, let spec): spec
        default: nil
        }
    }

    /// The spec that a service has after the command, which can be Swarm's own rollback.
    package func resultingSpec(in store: Store) -> ServiceSpec? {
        spec ?? service.flatMap { store.service($0)?.previousSpec }
    }

    /// Whether the command returns a service to an earlier spec.
    package var startsRollback: Bool {
        if case .rollbackService = self { true } else { spec?.marker?.kind == .rollback }
    }

    /// The service that the command updates or rolls back.
    package var service: ServiceID? {
        switch self {
        case .updateService(let id, _, _), .rollbackService(let id, _): id
        default: nil
        }
    }
}

extension Node {
    /// The command that changes this version of the spec.
    package func updating(_ change: (inout NodeSpec) -> Void) -> ClusterCommand {
        var spec = spec
        change(&spec)
        return .updateNode(id, version: meta.version, spec: spec)
    }
}

extension Cluster {
    package func settingAutolock(_ isOn: Bool) -> ClusterCommand {
        var spec = spec
        spec.locksManagers = isOn
        return .updateCluster(version: meta.version, spec: spec)
    }
}
