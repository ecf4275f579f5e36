import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The state that determines whether an action is available: the cluster, the connection and the
/// selection.
struct ActionContext: Sendable {
    let cluster: ClusterState?
    let isReadOnly: Bool
    let connection: ConnectionState
    let selection: ObjectReference?
    /// Whether the user has marked rows, so that actions apply to those objects instead of the
    /// selection.
    let isAboutMarks: Bool
    /// Whether any object other than the selection is marked.
    var marksOthers = false
    /// Whether history or a recording is shown.
    let isPast: Bool
    /// The stack deployment plan on the current page, or `nil` on other pages.
    var plan: StackDeploymentState?
    /// Whether the plugin on the current page is still running.
    var isPluginAtWork = false
    /// The phase of the safe drain on the current page, or `nil` on other pages.
    var drainPhase: SafeDrain.Phase?
    /// Whether a rebalance is in progress.
    var isRebalancing = false
    /// Whether an image pull or a prune is in progress on the nodes.
    var isStorageAtWork = false
    /// The selected event in an event list.
    var event: ClusterEvent?
    /// The reason that no operation can be stopped from this page, or `nil` if one can.
    var stopRejection: LocalizedText?

    /// The selected operation on the operations page.
    var claim: Claim?
    /// The subcommand whose output is on the current page.
    var subcommand: SubcommandRun?
    var maintenanceStatus: MaintenanceStatus?
    var problem: ProblemList.Row?
    var loggedService: ServiceID?

    /// The reason that all changes are currently blocked, or `nil` if changes are allowed.
    var stallReason: LocalizedText? { stallReason(needsQuorum: true) }

    /// Returns the reason that changes are blocked, ignoring a lost quorum unless `needsQuorum` is
    /// set.
    func stallReason(needsQuorum: Bool) -> LocalizedText? {
        if let whyReadOnly { return whyReadOnly }
        guard let cluster else { return "the cluster has not responded yet" }
        if case .lost(_, let reason) = connection {
            return "the cluster is unreachable: \(reason)"
        }
        if let reason = cluster.readOnlyReason { return reason }
        if needsQuorum, cluster.isWithoutSwarm {
            return "there is no swarm yet; create one with :docker swarm init"
        }
        if needsQuorum, !cluster.snapshot.managers.hasQuorum {
            return "cannot make changes: the managers have no quorum"
        }
        return nil
    }

    /// The reason that this console can never change its cluster, or `nil` if it can.
    var whyReadOnly: LocalizedText? {
        if cluster?.snapshot.replay != nil, let reason = cluster?.readOnlyReason { return reason }
        return isReadOnly ? "this console is read-only" : nil
    }

    /// The reason that faults cannot be injected from this console, or `nil` if they can.
    var faultRejection: LocalizedText? {
        switch cluster?.snapshot.source {
        case .simulated: nil
        case .served: "available only in the skep process that runs this cluster"
        case .live, nil: "available only in a simulated cluster"
        }
    }

    /// Whether an object is selected and still exists.
    var hasSelectedObject: Bool { selection.map { cluster?.exists($0) == true } ?? false }

    var node: Node? {
        guard case .node(let id)? = selection else { return nil }
        return cluster?.store.node(id)
    }

    var service: Service? {
        guard case .service(let id)? = selection else { return nil }
        return cluster?.store.service(id)
    }

    /// The reason to reject task actions on a standalone container, or `nil` for any other
    /// selection.
    var whyNoTask: LocalizedText? {
        guard case .container? = selection else { return nil }
        return "this container is not a swarm task; use docker on its node"
    }

    var task: SwarmTask? {
        guard case .task(let id)? = selection else { return nil }
        return cluster?.store.task(id)
    }
}

extension ClusterState {
    /// The reason that the cluster is read-only.
    ///
    /// Only the message for viewing the history is translated. Other reasons are shown as the
    /// cluster reports them.
    var readOnlyReason: LocalizedText? {
        snapshot.readOnlyReason.map {
            $0 == ConsoleModel.pastReason.english
                ? ConsoleModel.pastReason : LocalizedText(named: $0)
        }
    }
}

extension Action {
    /// Returns the reason that the action is unavailable, or `nil` if it is available.
    ///
    /// Pass `hasObject` to avoid looking up the selected object again when checking many actions.
    func unavailableReason(in situation: ActionContext, hasObject: Bool? = nil) -> LocalizedText? {
        if risk != .none, let reason = situation.stallReason { return reason }
        if needsSelection {
            guard let selection = situation.selection else { return "nothing is selected" }
            guard hasObject ?? situation.hasSelectedObject else {
                return "the \(word: ClusterState.kindWord(of: selection)) no longer exists"
            }
        }
        if isForOne, situation.marksOthers {
            return "works on one object at a time; clear the marks first"
        }
        return rejection(situation)
    }
}
