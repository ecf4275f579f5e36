import Basics

/// A service of `lab/shop/stack.yml`.
enum ShopService: String, CaseIterable, Sendable {
    case proxy, web, db, cache, agent, migrate, setup, cron

    /// The services that actions apply to.
    static let subjects: [Self] = [.web, .db, .cache]
    static let databases: [Self] = [.db, .cache]
    /// The services that are meant to exit.
    static let jobs: [Self] = [.migrate, .setup, .cron]

    /// The name of the service, which is also the name of a database's volume.
    var name: String { "shop_" + rawValue }
    /// The variable that sets the tag of its image.
    var variable: String { rawValue.uppercased() }

    func image(_ release: String) -> String {
        "$REGISTRY/shop/\(Self.databases.contains(self) ? "redis" : rawValue):\(release)"
    }
}

/// The edits that a user has made to the stack file, as the values of its variables.
struct ShopFile: Sendable {
    /// The lab's registry has the releases 1 to this number.
    private static let releaseCount = 20

    var edits: [String: String] = [:]
    private let defaults: [String: String]
    private var lastRelease = 1

    init(defaults: [String: String]) { self.defaults = defaults }

    /// Returns the variables that make one stack differ from another.
    static func variables(seed: UInt64, on cluster: TestCluster) -> [String: String] {
        var random = SeededGenerator(seed: seed)
        let avoided = cluster.nodes.count == 1 ? "none" : cluster.entry
        return [
            "PROXY_NODE": cluster.entry, "AVOID": avoided, "CACHE_NODES": "!= \(avoided)",
            "DB_NODE": random.pick(cluster.nodes.filter { $0 != avoided }),
            "REPLICAS": random.pick(["3", "4", "5"]), "PARALLELISM": random.pick(["1", "2"]),
            "ORDER": random.pick(["start-first", "stop-first"]),
            "ON_FAILURE": random.pick(["rollback", "pause"]),
        ]
    }

    subscript(variable: String) -> String {
        get { edits[variable] ?? defaults[variable] ?? "1" }
        set { edits[variable] = newValue == defaults[variable] ?? "1" ? nil : newValue }
    }

    /// The assignments to put before a command that reads the file.
    var assignments: String {
        edits.sorted { $0.key < $1.key }.map {
            $1.contains(" ") ? "\($0)='\($1)' " : "\($0)=\($1) "
        }
        .joined()
    }

    var replicas: Int { Int(self["REPLICAS"]) ?? 0 }

    /// Returns a good release that the cluster has not run yet.
    mutating func newRelease() -> String {
        lastRelease = lastRelease % Self.releaseCount + 1
        return "\(lastRelease)"
    }
}
