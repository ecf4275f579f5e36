/// A property of the cluster that a command can set.
enum ClusterFact: Hashable, Sendable {
    case release(ShopService)
    case replicas(ShopService)
    /// The environment variable that another client adds.
    case debugLevel(ShopService)
    /// Whether an update is held, as `on` or `off`.
    case pause(ShopService)
    /// The node that runs a database.
    case location(ShopService)
    /// The migration that has completed, both as a job and as a one-shot service.
    case migration
    case availability(String)
    case role(String)
    case label(String)

    /// The facts that a deployment or a rollback replaces.
    static func specs(of services: [ShopService]) -> Set<Self> {
        Set(services.flatMap { [.release($0), .replicas($0), .debugLevel($0)] })
    }
}

extension ClusterFact: CustomStringConvertible {
    var description: String {
        switch self {
        case .release(let service): "the release of \(service.name)"
        case .replicas(let service): "the replica count of \(service.name)"
        case .debugLevel(let service): "DEBUG of \(service.name)"
        case .pause(let service): "the pause of \(service.name)"
        case .location(let service): "the node of \(service.name)"
        case .migration: "the migration"
        case .availability(let node): "the availability of \(node)"
        case .role(let node): "the role of \(node)"
        case .label(let node): "the rack label of \(node)"
        }
    }
}

/// A shell command, and what its user asks for.
struct ShellStep: Sendable {
    enum Trait: Sendable {
        /// Exit code 0 promises that the goals are reached.
        case waits
        /// Nothing justifies a failure on a healthy cluster.
        case mustSucceed
        /// Its dry run can predict every failure, even one after the first write.
        case failsOnlyByRefusing
        case acceptsDataLoss
        /// From now on, skep knows where the data of the round's databases is.
        case pinsData
        case deletesHistory
        /// The user asks for the services of the stack to stop.
        case stopsStack
        case removesStack
        case rollsBack
        case rollsBackOnFailure
        /// A deployment in waves, which an abort undoes before it ends an earlier canary.
        case isStaged
        case startsCanary
        /// A canary must not advance, because its gate fails or needs a promotion.
        case isGated
        /// The user lets a canary advance.
        case approves
        /// It leaves a state, such as a drained node, that its `cancel` steps end.
        case staysOpen
        /// The next step must start while the update is still in progress.
        case leavesUpdateRunning
        /// The command that resumes it only waits, and so promises nothing.
        case resumesByWaiting
    }

    var command: String
    var traits: Set<Trait> = []
    var goals: [ClusterFact: String] = [:]
    /// The other facts that the command may change.
    var mayChange: Set<ClusterFact> = []
    /// The services that the command updates, if it is another client's.
    var updatedByDocker: Set<ShopService> = []
    /// A command that edits a file first.
    var edit: String?
    var dryRun: String?
    /// The command that prints the step's warnings as JSON.
    ///
    /// Only a step that does what a docker command does has one, because a warning is enough for it.
    var preview: String?
    /// The stack file that the command deploys.
    var file: ShopFile?
    /// The command that continues after an interruption, if it is not the same command.
    var resume: String?
    var cancel: [ShellStep] = []

    init(_ command: String, _ traits: Trait...) {
        self.command = command
        self.traits = Set(traits)
    }

    /// The skep subcommand, such as `rollout undo`, or `nil` for another client.
    var subcommand: String? {
        command.firstMatch(of: #/\bskep ((?:rollout |stack |volume )?[a-z]+)/#).map { String($0.1) }
    }

    func has(_ trait: Trait) -> Bool { traits.contains(trait) }

    func with(_ change: (inout ShellStep) -> Void) -> ShellStep {
        var step = self
        change(&step)
        return step
    }

    func adding(_ traits: Trait..., if condition: Bool = true) -> ShellStep {
        condition ? with { $0.traits.formUnion(traits) } : self
    }

    func previewed(by command: String) -> ShellStep {
        with { $0.preview = command + " --format json" }
    }

    /// Adds the same command with `--dry-run`.
    var withDryRun: ShellStep { with { $0.dryRun = command + " --dry-run" } }
}
