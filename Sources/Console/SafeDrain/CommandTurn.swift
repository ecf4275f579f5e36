import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Whose turn it is in a deed of several commands that is driven by snapshots.
///
/// It is the cluster's until it has answered, and what it was told is seen in a snapshot.
struct CommandTurn: Sendable {
    /// After a refusal it is tried again, but not at once.
    private static let rest = Duration.seconds(1)
    /// How long a change that was accepted may take to be seen.
    private static let sight = Duration.seconds(5)

    /// Why the cluster refused last.
    private(set) var lastRefusal: String?
    private var inFlight = 0
    private var notBefore = Moment(nanoseconds: .min)
    /// The command that was given last, until the cluster is seen to have followed it.
    private var given: ClusterCommand?

    /// Takes the answer to a command.
    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        inFlight = max(0, inFlight - 1)
        guard case .failure(let error) = result else { return }
        // Somebody else was faster, or the managers changed: the next look tells what is left.
        lastRefusal = error.message
        given = nil
        notBefore = now + Self.rest
    }

    /// Whether the next command may be given.
    mutating func isOurs(_ store: Store, now: Moment) -> Bool {
        guard inFlight == 0 else { return false }
        if let given {
            // The answer may come before the snapshot with what it brought about.
            if given.isUnseen(in: store), now < notBefore { return false }
            self.given = nil
            notBefore = Moment(nanoseconds: .min)
        }
        return now >= notBefore
    }

    /// Notes what the cluster is told now.
    mutating func pass(_ commands: [ClusterCommand], now: Moment) {
        inFlight = commands.count
        guard let last = commands.last else { return }
        given = last
        notBefore = now + Self.sight
    }
}

extension ClusterCommand {
    /// Whether the object still has the version that the command was about.
    fileprivate func isUnseen(in store: Store) -> Bool {
        switch self {
        case .updateNode(let id, let version, _): store.node(id)?.meta.version == version
        case .updateService(let id, let version, _): store.service(id)?.meta.version == version
        default: false
        }
    }
}
