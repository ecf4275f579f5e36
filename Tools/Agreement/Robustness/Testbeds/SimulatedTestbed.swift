import Foundation
import ProgramKit
import SwarmModel
import Synchronization

/// An accelerated `skep serve`, with a simulated proxy and simulated database clients.
///
/// Simulated tasks run no Redis. The test writes files to their volumes instead, through containers
/// that it never starts.
final class SimulatedTestbed: Testbed {
    let cluster: TestCluster
    let variables: [String: String]
    let launcher = ""
    let registryOutage = (start: "touch registry-down", end: "rm registry-down")
    private let proxy: BlockingSocket
    private var rowCounts: [ShopService: Int] = [:]

    init(nodeCount: Int, seed: UInt64) throws {
        cluster = try TestCluster(
            .served,
            seed: seed,
            binary: Installed.skep,
            nodeCount: nodeCount,
            speed: 20
        )
        let port: UInt16
        (proxy, port) = try BlockingSocket.onLoopback()
        variables = ["REGISTRY": "registry.invalid", "SITE": "http://127.0.0.1:\(port)/"]
        let balancer = RoundRobin(engine: cluster.engine)
        proxy.serve(balancer.respond)
    }

    func close() { proxy.shutDown() }

    func socket(of node: String) -> String { "\(cluster.directory.path)/\(node).sock" }

    func commandToLose(_ node: String) -> String {
        "docker -H unix://$PWD/\(node).sock swarm leave --force"
    }

    func commandToReturn(_ node: String) -> String? { nil }
    func servedReleases() -> Set<String>? { nil }

    func write(to database: ShopService, on node: String) throws {
        let row = rowCounts[database, default: 0] + 1
        try send(
            "PUT",
            toVolumeOf: database,
            on: node,
            body: Self.archive(ofEmptyFile: "row-\(row)")
        )
        rowCounts[database] = row
    }

    /// Only the judge writes here.
    func ignoreLaterWrites(to database: ShopService) {}

    func missingWrites(of database: ShopService, on node: String) -> WriteCheck {
        guard let archive = try? send("GET", toVolumeOf: database, on: node) else {
            return .unknown
        }
        let count = rowCounts[database, default: 0]
        let missing = (0..<count).count { archive.range(of: Data("row-\($0 + 1)\0".utf8)) == nil }
        guard missing > 0 else { return .complete }
        return .missing("\(missing) of \(count) simulated writes are missing on \(node)")
    }

    @discardableResult
    private func send(
        _ method: String,
        toVolumeOf database: ShopService,
        on node: String,
        body: String = ""
    ) throws -> Data {
        let engine = EngineSocket(path: socket(of: node))
        let spec = #"{"Image": "alpine", "HostConfig": {"Binds": ["\#(database.name):/data"]}}"#
        func create() throws -> Data { try engine.send("POST", "/containers/create", json: spec) }
        let created: Data
        do { created = try create() } catch {
            // A prune removes the image.
            try engine.send("POST", "/images/create?fromImage=alpine&tag=latest")
            created = try create()
        }
        let id = try JSONValue(bytes: Array(created))[path: "Id"].text ?? ""
        defer { _ = try? engine.send("DELETE", "/containers/\(id)") }
        return try engine.send(method, "/containers/\(id)/archive?path=/data", json: body)
    }

    /// Returns a tar archive in the original format, as tar(5) describes it.
    private static func archive(ofEmptyFile name: String) -> String {
        func padded(_ text: String, to length: Int) -> String {
            text + String(repeating: "\0", count: length - text.utf8.count)
        }
        let modeOwnerAndGroup = "0000644\00000000\00000000\0"
        let sizeAndTime = "00000000000\000000000000\0"
        let fields = padded(name, to: 100) + modeOwnerAndGroup + sizeAndTime
        let sum = (fields + "        0").utf8.reduce(0) { $0 + Int($1) }
        return padded(fields + String(format: "%06o", sum) + "\0 0", to: 3 * 512)
    }
}

/// Responds for each running task of the web service in turn, as a load balancer does.
private final class RoundRobin: Sendable {
    private let engine: EngineSocket
    private let turn = Atomic(0)

    init(engine: EngineSocket) { self.engine = engine }

    @Sendable func respond(to client: BlockingSocket) {
        guard client.receive() != nil else { return }
        let tasks = (try? engine.get("/tasks").elements.map(ObservedCluster.Task.init)) ?? []
        let releases = tasks.filter { $0.isServing && $0.image.contains("/shop/web:") }
            .map(\.release).sorted()
        let turn = turn.add(1, ordering: .relaxed).oldValue
        var status = 502
        if !releases.isEmpty { status = releases[turn % releases.count] == "errors" ? 500 : 200 }
        client.send(EngineRelay.response(status: status, "{}", headers: "Connection: close\r\n"))
    }
}
