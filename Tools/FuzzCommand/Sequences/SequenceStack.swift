import Agents
import Agreement
import Basics

/// A kind of service on which sequences are played, as the stack `shop`.
///
/// The actions apply to the service `shop_main`. Only the tag `crash` fails.
enum SequenceStack: String, CaseIterable, Sendable {
    /// Three replicas without data.
    case web
    /// Two services that Swarm rolls back after a failure.
    case rollback
    /// A database without a constraint, which takes 15 seconds to stop.
    case database
    /// The same database, with a constraint that selects its node.
    case constrained
    /// The same database in a swarm of one node.
    case single
    /// Three replicas with one volume for each slot.
    case slots
    /// A database without a volume, and a client that exits until the database is up.
    case client

    static let main = "shop_main"

    static let catalog: ImageCatalog = {
        var steady = ImageProfile()
        steady.start = DurationRange(.seconds(4))
        steady.stop = DurationRange(.seconds(15))
        var crash = ImageProfile()
        crash.exits = [ExitRule(after: DurationRange(.seconds(1)), code: 1)]
        let tags = [
            TaggedImage(pattern: "crash", profile: crash),
            TaggedImage(pattern: "*", profile: steady),
        ]
        return ImageCatalog(entries: [ImageEntry(repository: "store", tags: tags)])
    }()

    var nodeCount: Int { self == .single ? 1 : 3 }
    /// The first node of a database.
    var home: String { self == .single ? "node1" : "node2" }
    var hasData: Bool { [.database, .constrained, .single, .slots].contains(self) }
    var repository: String { [.web, .rollback, .slots].contains(self) ? "plain" : "store" }

    var replicas: Int {
        switch self {
        case .web, .slots, .rollback: 3
        case .database, .constrained, .single, .client: 1
        }
    }

    /// The constraints in the first version of the stack file.
    var constraints: [String] {
        switch self {
        case .constrained: ["node.hostname == \(home)"]
        case .web: ["node.hostname != retired"]
        default: []
        }
    }

    var actions: [UserAction] {
        let common: [UserAction] = [.release, .crash, .stop, .start, .undo]
        switch self {
        case .web:
            return common + [
                .canary, .promote, .rotate, .restart, .scale, .scaleToZero, .undoAtOnce,
                .drain, .safeDrain, .retire, .run, .variable, .quickCrash, .dockerUpdate,
                .dockerCrash, .quickRelease, .pause, .resume,
            ]
        case .rollback:
            return common + [
                .deploy, .deployCrash, .undoStack, .quickCrash, .scale, .dockerUpdate, .pause,
                .resume,
            ]
        case .database:
            return common + [
                .deploy, .rotate, .volumeBackup, .move, .scale, .scaleToZero, .drain, .safeDrain,
                .drainNow, .acceptedDrain, .drainInPlace, .activate, .maintenance, .retire, .run,
                .dockerUpdate,
            ]
        case .constrained:
            return common + [
                .deploy, .rotate, .volumeBackup, .move, .drain, .retire, .quickStop, .dockerCrash,
            ]
        case .single: return common + [.volumeBackup, .quickStop]
        case .slots: return common + [.restart, .rotate, .deploy, .safeDrain]
        case .client: return common + [.deploy, .deployCrash, .undoStack]
        }
    }

    /// Returns the stack file, in which `other` is the tag of the second service.
    func file(main: String, other: String, constraints: [String]) -> String {
        // The ratio changes no outcome, but shows if a command resets the update config.
        let policy = self == .rollback ? "{failure_action: rollback}" : "{max_failure_ratio: 0.1}"
        let limit = self == .slots ? ", max_replicas_per_node: 1" : ""
        var text = """
            version: "3.8"
            secrets: {key: {external: true}}
            volumes: {data: {name: "shop_data\(self == .slots ? "{{.Task.Slot}}" : "")"}}
            services:
              main:
                image: \(repository):\(main)
                secrets: [key]
                stop_grace_period: 30s
                volumes: [\(hasData ? "'data:/data'" : "")]
                deploy:
                  replicas: \(replicas)
                  update_config: \(policy)
                  placement: {constraints: \(constraints)\(limit)}

            """
        if self == .rollback {
            text += "  other: {image: 'plain:\(other)', deploy: {update_config: \(policy)}}\n"
        }
        if self == .client {
            text += """
                  other:
                    image: plain:\(other)
                    environment: ["DATABASE_URL=postgres://app@main:5432/orders"]
                    command: [sh, -c, "while nslookup tasks.main >/dev/null; do sleep 4; done; echo 'getaddrinfo ENOTFOUND main'; exit 1"]
                    stop_grace_period: 1s
                    deploy: {replicas: 2, update_config: {monitor: 10s}}

                """
        }
        return text
    }
}
