/// Something that a user or another client does.
///
/// Every scenario of both harnesses consists of these. A `crash` is a release whose tasks fail, and a
/// `quick` action does not wait, so that the next one meets its effect halfway.
package enum UserAction: String, CaseIterable, Sendable {
    // One service.
    case release, crash, restart, canary, promote, abort, pause, resume, wait, undo, scale
    case quickRelease = "quick-release"
    case quickCrash = "quick-crash"
    case scaleToZero = "scale-to-zero"
    case undoAtOnce = "undo-at-once"
    /// Sets a variable that has nothing to do with any failure.
    case variable
    /// Runs a one-off command with the service's settings.
    case run
    /// The console's `:rotate`.
    case rotate

    // A stack.
    case deploy, staged, atomic, stop, start, remove, restore, cleanup
    case deployCrash = "deploy-crash"
    case stagedCrash = "staged-crash"
    case atomicCrash = "atomic-crash"
    case quickStop = "quick-stop"
    case undoStack = "undo-stack"
    /// A deployment that adds an optional service, or prunes it.
    case addOrPrune = "add-or-prune"
    /// A staged deployment that gets SIGTERM, or during which docker scales a service.
    case interrupt
    case scaleDuring = "scale-during"
    /// The last deployment again, by hand or from a timer.
    case retry, timer
    /// The first change that `skep status` suggests.
    case advice

    // Nodes and volumes.
    case drain, activate, maintenance, retire, role, rebalance, move
    case safeDrain = "safe-drain"
    case acceptedDrain = "accepted-drain"
    case drainNow = "drain-now"
    case drainInPlace = "drain-in-place"
    case removeNode = "remove-node"
    case volumeBackup = "volume-backup"
    case volumeRestore = "volume-restore"

    // Another client.
    case dockerDeploy = "docker-deploy"
    case dockerDeployCrash = "docker-deploy-crash"
    case dockerUpdate = "docker-update"
    case dockerCrash = "docker-crash"
    case dockerScale = "docker-scale"
    case dockerRollback = "docker-rollback"
    case dockerLabel = "docker-label"
    case dockerRemove = "docker-remove"
    case dockerPruneConfigs = "docker-prune-configs"
    case dockerReplaceNode = "docker-replace-node"

    var isDocker: Bool { rawValue.hasPrefix("docker-") }
    var isUndo: Bool { [.undo, .undoAtOnce, .undoStack].contains(self) }
    var crashes: Bool { rawValue.hasSuffix("crash") }
}

/// The objects and values that a scenario gives an action.
struct ActionTarget {
    var stack = "shop"
    var service = ""
    var image = ""
    var replicas = 0
    var variable = ""
    var node = ""
    var isManager = false
}

extension UserAction {
    /// Returns the command with its default options, or `nil` if it depends on the scenario's files.
    func command(for target: ActionTarget) -> String? {
        let (stack, service, node) = (target.stack, target.service, target.node)
        let release = "skep set image \(service)=\(target.image)"
        return switch self {
        case .release, .crash: release
        case .quickRelease, .quickCrash: release + " -d"
        case .canary: release + " --canary 1"
        case .restart: "skep restart \(service)"
        case .promote: "skep rollout promote \(service) --full"
        case .abort, .pause, .resume, .undo: "skep rollout \(rawValue) \(service)"
        case .undoAtOnce: "skep rollout undo \(service) --all-at-once"
        case .undoStack: "skep rollout undo \(stack)"
        case .scale: "skep scale \(service)=\(target.replicas)"
        case .scaleToZero: "skep scale \(service)=0"
        case .variable: "skep set env \(service) \(target.variable)"
        case .run: "skep run \(service) -- echo done"
        case .stop, .start: "skep stack \(rawValue) \(stack)"
        case .quickStop: "skep stack stop \(stack) -d"
        case .drain, .activate: "skep \(rawValue) \(node)"
        case .safeDrain: "skep drain \(node) --safe"
        case .acceptedDrain: "skep drain \(node) --safe --accept data"
        case .drainNow: "skep drain \(node) --now"
        case .drainInPlace: "skep drain \(node) --stop-in-place \(service)"
        case .maintenance:
            "skep maintenance \(node) --stop-in-place \(service) --steady 1s --no-discovery-check -- true"
        case .retire: "skep retire \(node) --yes"
        case .role: "skep \(target.isManager ? "demote" : "promote") \(node)"
        case .dockerUpdate, .dockerCrash:
            "docker service update -d -q --image \(target.image) \(service)"
        case .dockerScale: "docker service scale -d \(service)=\(target.replicas)"
        case .dockerRemove: "docker service rm \(service)"
        case .dockerPruneConfigs: "docker config rm $(docker config ls -q)"
        default: nil
        }
    }
}
