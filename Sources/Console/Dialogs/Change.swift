import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel

/// A change that the user is asked about: what to do to which object.
indirect enum Change: Hashable, Sendable {
    case availability(NodeID, NodeAvailability)
    /// skep's own drain, so many tasks of a service at a time.
    case safeDrain(NodeID, parallelism: UInt64)
    /// As few tasks as possible go to other nodes.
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
    /// To the release with this number, or to the previous good release.
    case rollback(ServiceID, to: Int? = nil)
    /// To Swarm's previous spec, as `docker service rollback` does.
    case swarmRollback(ServiceID)
    /// Removes the markers of one node's moves, or all leftover markers.
    case cleanup(NodeID?)
    case removeService(ServiceID)
    /// A change of a service with flags of `docker service update`.
    case flagged(Change, [ServiceFlag])

    case killContainer(TaskID)
    /// A network, config, secret or volume.
    case removeObject(ObjectReference)
    case removeStack(String)
    case deployStack(OperationID, StackCall)
    /// What a deployment had made when it failed.
    case takeBackStack(OperationID, name: String, made: [SafeText])
    case createFromFile(FileObjectKind, name: String, path: String)
    case createNetwork(String)
    case editSpec(ObjectReference, SpecEdit)
    case holdUpdate(ServiceID)
    case rotateData(DataRotation)
    /// What a docker line wants to do.
    case docker(DockerChange)
    /// Of the images and volumes on nodes' disks.
    case storage(StorageChange)
    /// An earlier moment becomes the present, and what came until that was asked is undone.
    ///
    /// What is kept of that time is forgotten with the whole cluster when its console ends, or not.
    case branch(Moment, asked: Moment, isForgotten: Bool)

    /// The object whose version counts; `nil` if the change makes something new.
    var subject: ObjectReference? {
        switch self {
        case .availability(let id, _), .safeDrain(let id, _), .role(let id, _), .nodeLabels(let id),
            .removeNode(let id),
            .leave(let id), .forceNewCluster(let id), .unlock(let id, _):
            .node(id)
        case .scale(let id), .image(let id), .environment(let id), .forceUpdate(let id),
            .resumeUpdate(let id), .rollback(let id, _), .removeService(let id):
            .service(id)
        case .holdUpdate(let id), .serviceLabels(let id), .swarmRollback(let id): .service(id)
        case .flagged(let change, _): change.subject
        case .editSpec(let reference, _): reference
        case .killContainer(let id): .task(id)
        case .removeObject(let reference): reference
        case .removeStack(let name): .stack(name)
        case .docker(let change): change.subject
        case .addNode, .deployStack, .takeBackStack, .createFromFile, .createNetwork, .fault,
            .rotateToken,
            .rotateUnlockKey, .lock, .rotateData, .branch, .rebalance, .storage, .cleanup:
            nil
        }
    }

    /// Whether only a simulated cluster can do it.
    var isSimulationOnly: Bool {
        switch self {
        case .addNode, .leave, .forceNewCluster, .unlock, .fault, .branch: true
        case .docker(let change): change.commands.contains(where: \.isSimulationOnly)
        case .availability, .safeDrain, .rebalance, .role, .nodeLabels, .removeNode, .rotateToken,
            .rotateUnlockKey, .lock, .scale, .image, .environment, .serviceLabels, .forceUpdate,
            .resumeUpdate, .rollback, .removeService, .flagged, .killContainer, .removeObject,
            .removeStack, .deployStack, .takeBackStack, .createFromFile, .createNetwork, .editSpec,
            .holdUpdate, .rotateData, .storage, .swarmRollback, .cleanup:
            false
        }
    }

    /// Whether a majority of the managers must agree: not where it is about machines as such.
    var needsQuorum: Bool {
        switch self {
        case .leave, .forceNewCluster, .unlock, .fault, .killContainer, .branch, .storage: false
        case .docker(let change): change.needsQuorum
        case .availability, .safeDrain, .rebalance, .role, .nodeLabels, .removeNode, .addNode,
            .rotateToken, .rotateUnlockKey, .lock, .scale, .image, .environment, .serviceLabels,
            .forceUpdate,
            .resumeUpdate, .rollback, .removeService, .flagged, .removeObject, .removeStack,
            .deployStack, .takeBackStack, .createFromFile, .createNetwork, .editSpec, .holdUpdate,
            .rotateData, .swarmRollback, .cleanup:
            true
        }
    }
}

/// What the console is to do once the user has agreed.
enum ConfirmedAction: Hashable, Sendable {
    case command(ClusterCommand)
    /// Several, one after the other.
    case commands([ClusterCommand])
    case removeStack(String)
    case deployStack(OperationID)
    case takeBackStack(OperationID)
    case createFromFile(FileObjectKind, name: String, path: String)
    case changeSpec(ObjectReference, version: UInt64, SpecEdit)
    case rotateData(DataRotation)
    case branch(Moment)
    case safeDrain(NodeID, parallelism: UInt64)
    case rebalance(RebalancePlan)
    case cleanup(NodeID?)
    case docker(DockerChange)
    case storage(StorageChange)
}

/// What a box offers besides what it asks about.
enum AlternativeAction: Hashable, Sendable {
    /// skep's own drain: no replica less meanwhile; and the docker commands for it.
    case safeDrain(NodeID, docker: QuotedCommand)
    /// Nodes pull the new image before the update begins.
    case pullFirst(PullOrder)

    /// The word on the button.
    var verb: LocalizedText {
        switch self {
        case .safeDrain: "Safe drain"
        case .pullFirst: "Pull first"
        }
    }

    /// What it is when it is asked about by itself.
    var change: Change {
        switch self {
        case .safeDrain(let id, _): .safeDrain(id, parallelism: ConsoleModel.drainParallelism)
        case .pullFirst(let order): .storage(.pull(order))
        }
    }

    /// The same as docker commands.
    var docker: QuotedCommand {
        switch self {
        case .safeDrain(_, let docker): docker
        case .pullFirst(let order): "docker pull \(order.image)"
        }
    }
}

/// What a box says about a change, as things stand now.
struct DialogContent: Sendable {
    /// `Drain node3`.
    var title: LocalizedText
    /// What somebody may regret; it stands first.
    var dangers: [Line] = []
    /// What will happen, in words.
    var lines: [Line] = []
    /// The same as a docker command.
    var docker: QuotedCommand
    /// The word on the button.
    var verb: LocalizedText
    /// Whether data or work is lost for good.
    var isDestructive = false
    /// Why it is not done by default.
    var refusal: LocalizedText?
    /// The name that has to be typed first.
    var confirmName: String?
    /// What the input field asks for; `nil` without one.
    var fieldLabel: LocalizedText?
    /// What is wrong with what was typed.
    var fieldError: LocalizedText?
    /// `nil` while there is nothing to do.
    var action: ConfirmedAction?
    /// What a live engine is told beside a command.
    var options = RequestOptions()
    /// A second way to do it, with a button of its own.
    var alternative: AlternativeAction?

    init(title: LocalizedText, docker: QuotedCommand, verb: LocalizedText) {
        self.title = title
        self.docker = docker
        self.verb = verb
    }

    mutating func say(_ words: LocalizedText, _ slot: StyleRole = .text) {
        lines.append(Line(words, slot))
    }

    @_disfavoredOverload
    mutating func say(_ words: some StringProtocol, _ slot: StyleRole = .text) {
        lines.append(Line(words, slot))
    }

    mutating func warn(_ words: LocalizedText) { dangers.append(Line("▲ " + words.safe, .warn)) }
}
