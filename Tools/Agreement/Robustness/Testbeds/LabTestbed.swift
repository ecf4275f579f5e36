import Foundation
import ProgramKit

/// Real engines with Redis, nginx, Traefik and a registry, from `lab.sh up --apps`.
final class LabTestbed: Testbed {
    private static let state = "/var/lib/skep-lab-robustness"
    private static let network = "192.168.96"
    private static let settings = ["LAB_STATE": state, "LAB_NAME": "skr", "LAB_NET": network]

    let cluster: TestCluster
    let variables: [String: String]
    let launcher = "nsenter --net=/run/netns/skr-switch"
    let registryOutage = (start: "lab.sh registry stop", end: "lab.sh registry start")
    private var expectedWrites: [ShopService: Int] = [:]

    init(nodeCount: Int) throws {
        let nodes = Array(["m1", "m2", "m3", "w1", "w2"].prefix(nodeCount))
        let entry = min(3, nodeCount)
        let socket = "\(Self.state)/m\(entry)/docker.sock"
        cluster = try TestCluster(realNodes: nodes, socket: socket, binary: Installed.skep)
        variables = Self.settings.merging([
            "REGISTRY": "\(Self.network).254:5000", "SITE": "http://\(Self.network).\(entry)/",
            "PROXY_SOCKET": socket,
        ]) { $1 }
        // A run that was killed leaves its lab behind.
        close()
        for arguments in [["up", "--apps"], ["clients", cluster.entry]] {
            let result = try lab(arguments)
            guard result.code == 0 else {
                close()
                throw ProgramError("the lab did not start: \(result.errors)")
            }
        }
    }

    func close() { _ = try? lab(["down"]) }

    func socket(of node: String) -> String { "\(Self.state)/\(node)/docker.sock" }
    func commandToLose(_ node: String) -> String { "lab.sh kill \(node)" }
    func commandToReturn(_ node: String) -> String? { "lab.sh start \(node)" }

    func write(to database: ShopService, on node: String) throws {
        // Without an acknowledged write, an empty database would look complete.
        let log = "writes-\(Self.port(of: database))"
        let count = lines(of: log).count
        try cluster.poll("a write to \(database.name)") { lines(of: log).count > count ? () : nil }
    }

    func ignoreLaterWrites(to database: ShopService) {
        expectedWrites[database] = lines(of: "writes-\(Self.port(of: database))").count
    }

    func missingWrites(of database: ShopService, on node: String) -> WriteCheck {
        let limit = expectedWrites[database].map { ["\($0)"] } ?? []
        guard let result = try? lab(["missing", Self.port(of: database), node] + limit) else {
            return .unknown
        }
        switch result.code {
        case 0: return .complete
        case 1: return .missing(result.output.trimmingCharacters(in: .newlines))
        default: return .unknown
        }
    }

    func servedReleases() throws -> Set<String>? {
        let known = lines(of: "requests").count
        let responses = try cluster.poll("responses from the proxy") {
            let new = lines(of: "requests").dropFirst(known)
            return new.count >= 12 ? new : nil
        }
        // A line has the time, the status and, unless the proxy itself failed, the release.
        return Set(
            responses.compactMap { $0.split(separator: " ").dropFirst(2).first.map(String.init) }
        )
    }

    private static func port(of database: ShopService) -> String {
        database == .db ? "6379" : "6380"
    }

    private func lines(of log: String) -> [Substring] {
        let text = try? String(contentsOfFile: "\(Self.state)/\(log).log", encoding: .utf8)
        return (text ?? "").split(separator: "\n")
    }

    private func lab(_ arguments: [String]) throws -> Command.Output {
        var environment = ProcessInfo.processInfo.environment.merging(Self.settings) { $1 }
        environment["LAB_NODES"] = "\(cluster.nodes.count)"
        let script = TestShell.lab + "/lab.sh"
        return try Command([script] + arguments, environment: environment, timeout: 900).runHere()
    }
}
