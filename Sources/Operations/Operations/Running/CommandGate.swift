import Basics
import SwarmModel
import SwarmStore

/// Blocks an operation until its last commands have a response and their effect is visible.
struct CommandGate: Sendable {
    private static let retryDelay = Duration.seconds(1)
    /// How long an accepted change may take to appear in a snapshot.
    private static let visibilityTimeout = Duration.seconds(5)

    private(set) var lastError: String?
    private var inFlight = 0
    private var blockedUntil = Moment(nanoseconds: .min)
    private var sent: [ClusterCommand] = []
    private var hasFailed = false

    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        inFlight = max(0, inFlight - 1)
        if inFlight == 0, !hasFailed { lastError = nil }
        guard case .failure(let error) = result else {
            // A slow response must not use up the wait, or the operation would repeat its command.
            if !hasFailed { blockedUntil = now + Self.visibilityTimeout }
            return
        }
        // The next step reads the object again, which resolves a conflict or a removal by another client.
        let isResolved = error == .outOfSequence || error.status == 404
        lastError =
            isResolved ? nil : error.message.replacing(#/rpc error: code = \w+ desc = /#, with: "")
        hasFailed = true
        blockedUntil = now + Self.retryDelay
    }

    /// Records a response that the operation does not wait to see or to retry.
    mutating func release(_ command: ClusterCommand) {
        inFlight = max(0, inFlight - 1)
        if !hasFailed { lastError = nil }
        if let index = sent.firstIndex(of: command) { sent.remove(at: index) }
    }

    var isEmpty: Bool { sent.isEmpty }

    func isOpen(_ store: Store, now: Moment) -> Bool {
        guard inFlight == 0 else { return false }
        return now >= blockedUntil || (!hasFailed && sent.allSatisfy { $0.isVisible(in: store) })
    }

    /// Records the commands as sent and returns them.
    mutating func send(_ commands: [ClusterCommand], now: Moment) -> [ClusterCommand] {
        inFlight = commands.count
        sent = commands
        hasFailed = false
        blockedUntil = now + Self.visibilityTimeout
        return commands
    }
}

extension ClusterCommand {
    func isVisible(in store: Store) -> Bool {
        switch self {
        case .updateNode(let id, let version, _): store.node(id)?.meta.version != version
        case .updateService(let id, let version, _), .rollbackService(let id, let version):
            store.service(id)?.meta.version != version
        case .updateConfig(let id, let version, _): store.config(id)?.meta.version != version
        case .createConfig(let spec): store.config(named: spec.name) != nil
        case .createSecret(let spec): store.secret(named: spec.name) != nil
        case .updateSecret(let id, let version, _): store.secret(id)?.meta.version != version
        case .createService(let spec): store.service(named: spec.name) != nil
        case .removeService(let id): store.service(id) == nil
        case .createNetwork(let spec): store.network(named: spec.name) != nil
        case .updateCluster(let version, _): store.cluster.meta.version != version
        case .removeConfig(let id): store.config(id) == nil
        default: true
        }
    }
}
