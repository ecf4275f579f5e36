import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Sends the steps of a deployment in order, each exactly once, although responses can be lost.
///
/// A second update would rerun a job (JOB-6) and overwrite the spec that Swarm rolls back to.
struct StepSender: Sendable {
    private struct Request {
        let step: DeploymentStep
        /// The command that was sent last, and the service at that time.
        var command: ClusterCommand?
        var before: Service?
        var isResponseLost = false
        var rejections = 0
    }

    enum Response {
        case accepted, retrying
        case rejected(DeploymentStep, EngineError)
    }

    /// A missing object or a name conflict can come from a snapshot that lags behind.
    private static let maximumRejections = 3

    /// Whether a step waits for the operation that holds its service.
    var waitsForOperations = false
    private(set) var accepted: [DeploymentStep] = []

    private var queue: ArraySlice<Request> = []
    /// The requests that were sent, and are not known to be accepted.
    private var open: [Request] = []
    private var invisible: [ClusterCommand] = []

    var unsent: [DeploymentStep] {
        (open.filter { !$0.isResponseLost } + queue).map(\.step).filter(\.sendsRequest)
    }
    var unanswered: [DeploymentStep] { open.filter(\.isResponseLost).map(\.step) }

    mutating func add(_ steps: [DeploymentStep]) { queue += steps.map { Request(step: $0) } }

    /// Selects the steps to send now, which are several only if they are independent.
    ///
    /// Call it only when the previous commands have their responses.
    mutating func nextSteps(atMost limit: Int, in store: Store) -> [DeploymentStep] {
        for index in open.indices.reversed()
        where open[index].isResponseLost && isApplied(open[index], in: store) {
            accepted.append(open.remove(at: index).step)
        }
        // A new service can take over the volume of a removed one, whose container it must then wait for.
        let isRemoving = invisible.contains { command in
            if case .removeService = command { !command.isVisible(in: store) } else { false }
        }
        if open.isEmpty, isRemoving, queue.first?.step.isIndependent(in: store) == true {
            return []
        }
        if open.isEmpty {
            let independent = queue.prefix(limit).prefix { $0.step.isIndependent(in: store) }
            open = Array(queue.prefix(max(1, independent.count)))
            queue = queue.dropFirst(open.count)
        }
        return open.map(\.step)
    }

    /// Returns the commands of the selected steps, and the progress lines of those that are not retries.
    mutating func send(in store: Store) -> (commands: [ClusterCommand], lines: [String]) {
        let lines = open.filter { $0.command == nil }.map(\.step.line)
        for (index, request) in open.enumerated() {
            open[index].command = request.step.command(in: store)
            open[index].before = request.step.service.flatMap { store.service(named: $0) }
        }
        open.removeAll { $0.command == nil }
        return (open.compactMap(\.command), lines)
    }

    /// Whether a snapshot shows all accepted steps.
    mutating func isVisible(in store: Store) -> Bool {
        invisible.removeAll { $0.isVisible(in: store) }
        return invisible.isEmpty
    }

    mutating func receive(_ result: Result<CommandOutcome, EngineError>, of command: ClusterCommand)
        -> Response
    {
        guard let index = open.firstIndex(where: { $0.command == command }) else {
            return .retrying
        }
        guard case .failure(let error) = result, !Self.isAlreadyRemoved(command, error) else {
            accepted.append(open.remove(at: index).step)
            invisible.append(command)
            return .accepted
        }
        if error.isTransient {
            open[index].isResponseLost = true
            return .retrying
        }
        let isServiceBusy = error == .outOfSequence || (waitsForOperations && error.status == 409)
        if command.spec != nil, isServiceBusy { return .retrying }
        open[index].rejections += 1
        if !error.endsDeployment, open[index].rejections < Self.maximumRejections {
            return .retrying
        }
        return .rejected(open.remove(at: index).step, error)
    }

    private static func isAlreadyRemoved(_ command: ClusterCommand, _ error: EngineError) -> Bool {
        if case .removeService = command { error.status == 404 } else { false }
    }

    private func isApplied(_ request: Request, in store: Store) -> Bool {
        guard let command = request.command, command.isVisible(in: store) else { return false }
        guard let before = request.before, let sent = command.spec?.withoutMarker else {
            return true
        }
        guard let service = store.service(before.id) else { return false }
        if service.spec.mode.isJob {
            return service.jobStatus?.iteration != before.jobStatus?.iteration
        }
        // Another client can have scaled the service since, which a second update would revert.
        var expected = service.userSpec.withRelease(of: sent)
        ServiceSettings(before.userSpec).revert(&expected, to: sent)
        return service.userSpec.isSameSpec(as: expected)
    }
}
