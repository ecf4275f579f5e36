import Basics
import ClusterSession
import Hosting
import SwarmModel
import SwarmStore

@testable import Recording

/// A small cluster that is recorded snapshot by snapshot.
struct RecordedScenario {
    var snapshot: ClusterSnapshot
    private(set) var writer = RecordingWriter()
    private(set) var bytes: [UInt8]
    /// Each written snapshot with its time.
    private(set) var written: [(time: Duration, snapshot: ClusterSnapshot)] = []
    private var random = SeededGenerator(seed: 3)
    let service: ServiceID
    let node: NodeID

    static let start = WallTime(nanoseconds: 1_700_000_000_000_000_000)

    init() throws {
        var store = Store(
            cluster: Cluster(
                id: ClusterID(using: &random),
                joinTokens: JoinTokens(worker: "SWMTKN-w", manager: "SWMTKN-m"),
                unlockKey: "SWMKEY-1-x"
            )
        )
        store.beginTransaction()
        node = NodeID(using: &random)
        store.put(
            Node(id: node, spec: NodeSpec(role: .manager), status: NodeStatus(state: .ready))
        )
        service = ServiceID(using: &random)
        store.put(
            Secret(
                id: SecretID(using: &random),
                spec: SecretSpec(name: "password", data: .plain(Array("hunter2".utf8)))
            )
        )
        snapshot = ClusterSnapshot(
            store: store,
            now: .zero + .seconds(100),
            epoch: Self.start,
            source: .live(context: "prod"),
            managers: ManagersSummary(total: 1, reachable: 1, leader: node)
        )
        bytes = try writer.begin(RecordingHeader(program: "0.1.0", startedAt: Self.start))
    }

    /// Changes the cluster and records a snapshot.
    mutating func write(
        at time: Duration,
        _ change: (inout Store) -> Void = { _ in }
    ) throws {
        snapshot.store.beginTransaction()
        change(&snapshot.store)
        snapshot.now = .zero + .seconds(100) + time
        written.append((time, snapshot))
        bytes += try writer.write(snapshot, at: time)
    }

    mutating func write(event message: String, at time: Duration, isBad: Bool = false) throws {
        bytes += try writer.write([RecordedEvent(message: message, isBad: isBad)], at: time)
    }

    mutating func write(typed message: String, at time: Duration) throws {
        bytes += try writer.write(typed: message, at: time)
    }

    mutating func write(lines: [LogLine], at time: Duration) throws {
        bytes += try writer.write(lines, at: time)
    }

    mutating func end(at time: Duration) { bytes += writer.end(at: time) }

    /// Returns a recording of the given number of steps, in which a node label counts the steps.
    static func counting(_ steps: Int) throws -> RecordedScenario {
        var scenario = try RecordedScenario()
        try scenario.write(at: .zero)
        let node = scenario.node
        for step in 1...steps {
            try scenario.write(at: .seconds(Int64(step))) { $0.label(node, "\(step)") }
            try scenario.write(
                event: "step \(step)",
                at: .seconds(Int64(step)),
                isBad: step % 5 == 0
            )
        }
        scenario.end(at: .seconds(Int64(steps) + 1))
        return scenario
    }
}

extension Store {
    mutating func label(_ id: NodeID, _ value: String) {
        guard var node = node(id) else { return }
        node.spec.labels["step"] = value
        put(node)
    }

    func label(of id: NodeID) -> String { node(id)?.spec.labels["step"] ?? "" }
}
