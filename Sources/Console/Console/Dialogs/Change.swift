import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import Procedures
import Reports
import SwarmModel

/// A change that needs the user's confirmation: an action and its target.
indirect enum Change: Hashable, Sendable {
    case availability(NodeID, NodeAvailability)
    /// Drains a node by starting replacement tasks first, moving `parallelism` tasks of a service
    /// at a time.
    case safeDrain(NodeID, parallelism: UInt64? = nil, isStrict: Bool = false)
    /// Balances the nodes by moving as few tasks as possible.
    case rebalance(RebalancePlan)
    case role(NodeID, NodeRole)
    case nodeLabels(NodeID)
    case removeNode(NodeID)
    case addNode(NodeRole, zone: String)
    case leave(NodeID)
    case forceNewCluster(NodeID)
    case unlock(NodeID, key: String)
    case fault(FaultPlan)
    case rotateToken(NodeRole)
    case rotateUnlockKey
    case lock(Bool)

    case scale(ServiceID)
    case image(ServiceID)
    case environment(ServiceID)
    case serviceLabels(ServiceID)
    case forceUpdate(ServiceID)
    case resumeUpdate(ServiceID)
    /// Rolls back to the numbered release in skep's history of the service, or to the previous good
    /// release.
    case rollback(ServiceID, to: Int? = nil, allAtOnce: Bool = false)
    /// Lets the user choose the services of a stack to roll back.
    case chooseRollback(RollbackChecklist)
    /// Rolls back to Swarm's previous spec, as `docker service rollback` does.
    case swarmRollback(ServiceID)
    /// Removes what interrupted operations have left behind.
    case cleanup
    /// Changes the image in steps.
    case canary(ServiceID, RolloutOptions)
    /// Advances the canary of a service or stack.
    case promote(ObjectReference, isFull: Bool)
    /// Rolls back the canary of a service or stack, or a stack's unfinished deployment.
    case abort(ObjectReference)
    case removeService(ServiceID)
    /// A service change with additional `docker service update` flags.
    case flagged(Change, [ServiceFlag])

    case killContainer(TaskID)
    /// Removes a network, config, secret or volume.
    case removeObject(ObjectReference)
    case removeStack(String)
    case deployStack(OperationID, StackCall, risks: [LocalizedText])
    case rollBackStack(StackRollbackRequest)
    case createFromFile(FileObjectKind, name: String, path: String)
    case createNetwork(String)
    case editSpec(ObjectReference, SpecEdit)
    case holdUpdate(ServiceID)
    case rotateData(DataRotation)
    /// A change requested by a docker command line.
    case docker(DockerChange)
    /// A change to the images or volumes on the nodes' disks.
    case storage(StorageChange)
    /// Drains each node in turn, and runs the command in the dialog's field.
    case maintenance([NodeID])
    case moveVolume(String, from: NodeID?)
    /// Backs up or restores a volume, with the file in the dialog's field.
    case transferVolume(VolumeTransfer, on: NodeID?)
    /// Runs a subcommand that does not ask automatically. `lines` describe its effect, or its risks.
    case subcommand(SubcommandCall, lines: [LocalizedText] = [], isRisky: Bool = false)
    /// Answers the question of a running subcommand.
    case answer(OperationID, RunQuestion, title: LocalizedText, output: [Line])
    /// Quits although these operations, or a changed demo cluster, depend on the console.
    case quit([LocalizedText], losesCluster: Bool)
    /// Rewinds the cluster to an earlier moment, undoing everything between then and `asked`.
    ///
    /// If `isForgotten` is set, the saved copy of the discarded history is deleted when the console
    /// exits.
    case branch(Moment, asked: Moment, isForgotten: Bool)

    /// The object that is checked for changes by other clients, or `nil` if the change has no
    /// single existing target.
    var subject: ObjectReference? {
        switch self {
        case .availability(let id, _), .safeDrain(let id, _, _), .role(let id, _),
            .nodeLabels(let id),
            .removeNode(let id),
            .leave(let id), .forceNewCluster(let id), .unlock(let id, _):
            .node(id)
        case .scale(let id), .image(let id), .environment(let id), .forceUpdate(let id),
            .resumeUpdate(let id), .rollback(let id, _, _), .removeService(let id):
            .service(id)
        case .holdUpdate(let id), .serviceLabels(let id), .swarmRollback(let id),
            .canary(let id, _):
            .service(id)
        case .flagged(let change, _): change.subject
        case .editSpec(let reference, _), .promote(let reference, _), .abort(let reference):
            reference
        case .killContainer(let id): .task(id)
        case .removeObject(let reference): reference
        case .removeStack(let name): .stack(name)
        case .docker(let change): change.subject
        case .addNode, .deployStack, .rollBackStack, .createFromFile, .createNetwork, .fault,
            .rotateToken,
            .rotateUnlockKey, .lock, .rotateData, .branch, .rebalance, .storage, .cleanup,
            .chooseRollback, .maintenance, .moveVolume, .transferVolume, .subcommand, .answer,
            .quit:
            nil
        }
    }

    /// Whether typing replaces the prefilled input.
    ///
    /// Labels are a list that users add to, and replacing it would remove them all.
    var replacesInput: Bool {
        switch self {
        case .scale, .image, .canary, .moveVolume, .transferVolume: true
        case .flagged(let change, _): change.replacesInput
        default: false
        }
    }

    /// The change without its additional flags.
    var base: Change { if case .flagged(let change, _) = self { change.base } else { self } }

    var editsImage: Bool {
        switch base {
        case .image, .canary: true
        default: false
        }
    }

    /// The same change of an image as a canary, or `nil` for any other change.
    var asCanary: Change? {
        switch self {
        case .image(let id): .canary(id, RolloutOptions())
        case .flagged(let change, let flags): change.asCanary.map { .flagged($0, flags) }
        default: nil
        }
    }

    /// Whether the change requires a simulated cluster.
    var isSimulationOnly: Bool {
        switch self {
        case .addNode, .leave, .forceNewCluster, .unlock, .fault, .branch: true
        case .docker(let change): change.commands.contains(where: \.isSimulationOnly)
        default: false
        }
    }

    /// Whether the change also works while the cluster is unreachable or read-only.
    var isLocal: Bool {
        switch self {
        case .answer, .quit: true
        default: false
        }
    }

    /// Whether the change needs a manager quorum.
    ///
    /// Changes made directly on a machine do not.
    var needsQuorum: Bool {
        switch self {
        case .leave, .forceNewCluster, .unlock, .fault, .killContainer, .branch, .storage, .answer,
            .quit:
            false
        case .docker(let change): change.needsQuorum
        default: true
        }
    }
}

/// A button that opens the dialog of another change instead.
struct DialogOffer: Sendable {
    let verb: LocalizedText
    let explanation: LocalizedText
    let change: Change
}

/// An alternative that a dialog offers next to its main action.
enum AlternativeAction: Hashable, Sendable {
    /// Docker's drain, which stops the tasks at once.
    case drainNow(NodeID, docker: QuotedCommand)
    /// Pulls the new image on the nodes before the update starts.
    case pullFirst(ImagePullRequest)
    /// A rollback that replaces all tasks at the same time.
    indirect case allAtOnce(Change, command: QuotedCommand)

    /// The button label.
    var verb: LocalizedText {
        switch self {
        case .drainNow: "Drain now"
        case .pullFirst: "Pull first"
        case .allAtOnce: "All at once"
        }
    }

    /// Whether the alternative replaces the dialog's main action, instead of preceding it.
    var replacesMainAction: Bool { if case .pullFirst = self { false } else { true } }

    /// The change that performs this alternative on its own, without the dialog's main action.
    var change: Change {
        switch self {
        case .drainNow(let id, _): .availability(id, .drain)
        case .pullFirst(let imagePull): .storage(.pull(imagePull))
        case .allAtOnce(let change, _): change
        }
    }

    /// The equivalent docker commands.
    var docker: QuotedCommand {
        switch self {
        case .drainNow(_, let docker), .allAtOnce(_, let docker): docker
        case .pullFirst(let imagePull): "docker pull \(imagePull.image)"
        }
    }
}

/// The contents of a change's dialog, based on the current cluster state.
struct DialogContent: Sendable {
    /// The title, such as `Drain node3`.
    var title: LocalizedText
    /// Warnings, which are shown first.
    var dangers: [Line] = []
    /// The risks that the change's subcommand checks, given the forecast once it has arrived.
    var risks: @Sendable (Forecast?) -> [Risk] = { _ in [] }
    /// The node that a service waits for after a drain, by the service's name.
    var awaitedNodes: [String: String] = [:]
    /// Commands that avoid a risk, which are shown below the risks.
    var suggestions: [LocalizedText] = []
    /// What the highlighted button does, in a dialog that offers a choice.
    var explanation: LocalizedText?
    /// A description of the change's effects.
    var lines: [Line] = []
    /// The equivalent docker command.
    var docker: QuotedCommand
    /// The button label.
    var verb: LocalizedText
    /// Whether the change permanently destroys data or work.
    var isDestructive = false
    /// The reason that the change is rejected, or `nil` if it is allowed.
    var rejection: LocalizedText?
    /// Whether the change has a risk that the user must accept by choosing its button.
    var needsAcceptance = false
    /// The name that the user must type to confirm.
    var confirmName: String?
    /// The label of the input field, or `nil` if there is no field.
    var fieldLabel: LocalizedText?
    /// The validation error for the input.
    var fieldError: LocalizedText?
    /// The action to perform, or `nil` if there is nothing to do.
    var action: DialogAction?
    /// Additional request options for a live engine.
    var options = RequestOptions()
    /// Why a subcommand would refuse the same change.
    var refusal: Refusal?
    /// An alternative action with its own button.
    var alternative: AlternativeAction?
    /// Whether a button leads to the dialog for ``Change/asCanary``.
    var offersCanary = false
    /// The ways to keep the data that the change would leave behind.
    var offers: [DialogOffer] = []

    mutating func addLine(_ message: LocalizedText, _ role: StyleRole = .text) {
        lines.append(Line(message, role))
    }

    @_disfavoredOverload
    mutating func addLine(_ message: some StringProtocol, _ role: StyleRole = .text) {
        lines.append(Line(message, role))
    }

    mutating func warn(_ message: LocalizedText, isWorst: Bool = false) {
        dangers.insert([Self.warning(message)], at: isWorst ? 0 : dangers.count)
    }

    static func warning(_ message: LocalizedText) -> Span { Span("▲ " + message.safe, .warn) }
}
