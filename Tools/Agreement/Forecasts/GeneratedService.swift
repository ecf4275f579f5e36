import Basics

/// A random service of a generated stack.
struct GeneratedService: Sendable {
    enum Mode: String {
        case replicated, global
        case replicatedJob = "replicated-job"
        case globalJob = "global-job"
    }

    /// A defect that shows only when a container runs.
    enum Defect { case crash, failingHealthCheck }

    let name: String
    let mode: Mode
    var replicas: Int
    var version = 1
    var defect: Defect?
    var constraint: String?
    /// The CPU reservation as a percentage of one node.
    var reservation: Int
    let mount: String?
    private let network: String
    private let port: String?
    private let restart: String
    private let update: String
    private let hasHealthCheck: Bool
    private let hasCommand: Bool
    private let isOnePerNode: Bool

    static let constraints: [String?] = [
        nil, nil, nil, nil, nil, nil, "node.role == worker", "node.role == manager",
        "node.labels.tier == db", "node.labels.tier != db", "node.labels.disk == ssd",
        // Nodes report x86_64 or aarch64, so no node matches.
        "node.platform.arch == amd64",
    ]
    static let reservations = [0, 0, 0, 30, 60]

    init(number: Int, using random: inout SeededGenerator) {
        name = ["web", "api", "db"][number]
        mode = random.pick(
            Array(repeating: .replicated, count: 6)
                + [.global, .global, .replicatedJob, .globalJob]
        )
        replicas = random.pick([1, 1, 2, 3])
        constraint = random.pick(Self.constraints)
        reservation = random.pick(Self.reservations)
        mount = random.pick([
            nil, nil, "\(name)-data:/data", "/tmp:/host:ro", "{type: tmpfs, target: /cache}",
        ])
        network = random.pick(["default", "default", "default", "host", "bridge"])
        let published = random.pick([nil, "ingress", "host"])
            .map { "{target: 80, published: \(8100 + number), mode: \($0)}" }
        port = network == "default" && [.replicated, .global].contains(mode) ? published : nil
        restart = random.pick(["any", "any", "on-failure", "any, max_attempts: 2", "none"])
        update = """
            order: \(random.pick(["stop-first", "stop-first", "start-first"])), \
            parallelism: \(random.pick([1, 2, 2])), \
            failure_action: \(random.pick(["pause", "rollback", "continue"]))
            """
        hasHealthCheck = random.pick([false, false, true])
        hasCommand = random.pick([false, false, false, true])
        isOnePerNode = random.pick([false, false, false, true])
    }

    var isJob: Bool { mode == .replicatedJob || mode == .globalJob }

    /// Whether the image decides what runs, so that a crashing image crashes the service.
    var runsImageCommand: Bool { !isJob && !hasCommand }

    func image(on cluster: TestCluster) -> String {
        defect == .crash ? cluster.crashingImage : "lab/web:\(version)"
    }

    /// Returns the service's entry in a Compose file.
    func yaml(on cluster: TestCluster, nodeCPUs: Double) -> String {
        var keys = ["image: \(image(on: cluster))", "networks: [\(network)]"]
        keys.append("stop_grace_period: 1s")
        if isJob {
            keys.append("command: [sh, -c, 'exit 0']")
        } else if hasCommand {
            keys.append("environment: {A: '1'}")
            keys.append(#"command: [sh, -c, 'test -n "$$A" || exit 1; exec sleep 9999999']"#)
        }
        if defect == .failingHealthCheck || hasHealthCheck && !isJob {
            let code = defect == .failingHealthCheck ? 1 : 0
            keys.append("healthcheck: {test: 'exit \(code)', interval: 1s, retries: 1}")
        }
        if let mount { keys.append("volumes: [\(mount)]") }
        if let port { keys.append("ports: [\(port)]") }

        var deploy = [
            "mode: \(mode.rawValue)", "restart_policy: {delay: 1s, condition: \(restart)}",
        ]
        if mode == .replicated || mode == .replicatedJob { deploy.append("replicas: \(replicas)") }
        // Without a port, skep would take this for a one-shot service.
        if !isJob, restart == "none" { deploy.append("labels: {skep.workload: server}") }
        if !isJob {
            deploy.append("update_config: {monitor: 3s, \(update)}")
            deploy.append("rollback_config: {monitor: 1s, parallelism: 2}")
        }
        var placement = constraint.map { ["constraints: [\($0)]"] } ?? []
        if isOnePerNode, mode == .replicated { placement.append("max_replicas_per_node: 1") }
        if !placement.isEmpty { deploy.append("placement: {\(placement.joined(separator: ", "))}") }
        if reservation > 0 {
            let cpus = (nodeCPUs * Double(reservation)).rounded() / 100
            deploy.append("resources: {reservations: {cpus: '\(cpus)'}}")
        }
        let lines = keys + ["deploy:"] + deploy.map { "  " + $0 }
        return "  \(name):\n" + lines.map { "    \($0)\n" }.joined()
    }
}

extension SeededGenerator {
    /// Returns a random element of a list that is not empty.
    mutating func pick<Element>(_ choices: [Element]) -> Element {
        choices[Int(next() % UInt64(choices.count))]
    }
}
