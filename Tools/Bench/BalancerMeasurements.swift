import Foundation
import PortBalancing

/// Measures round-robin balancing of a published port, compared with HAProxy if it is installed.
///
/// Both use ten replicas and sixteen clients. Each request opens a new connection.
extension Measurement {
    static let balancing: [Measurement] = [
        Measurement("balancer-skep") { _ in try figures("skep") { try SkepBalancer($0, $1) } },
        Measurement("balancer-haproxy", lack: { HAProxy.lack }) { _ in
            try figures("haproxy") { try HAProxy($0, $1) }
        },
    ]

    /// Measures a balancer that `start` creates from a listening port and the replicas' ports.
    private static func figures(
        _ name: String,
        _ start: (_ port: Int, _ replicas: [Int]) throws -> any Balancer
    ) throws -> [Figure] {
        let replicas = try (0..<10).map { _ in try PageServer() }
        let port = try PageServer.freePort()
        let balancer = try start(port, replicas.map(\.port))
        defer { balancer.stop() }
        guard (0..<100).contains(where: { _ in PageClient.responds(at: port) }) else {
            throw Unmeasurable("\(name) does not respond")
        }
        let each = Extent.many(2_000)
        let began = nanosecondsNow()
        let crowd = PageCrowd(clients: 16, requests: each, port: port)
        let times = try crowd.run()
        let took = Double(nanosecondsNow() - began) / 1e9
        return [
            Figure("balancer-\(name)-rate", Double(times.count) / took, "1/s"),
            Figure("balancer-\(name)-p50", times.median, "ms"),
            Figure("balancer-\(name)-p99", times.percentile(0.99), "ms"),
        ]
    }
}

private protocol Balancer {
    func stop()
}

private struct SkepBalancer: Balancer {
    private let balancer = PortBalancer()

    init(_ port: Int, _ replicas: [Int]) throws {
        let backends = replicas.map {
            PortTable.Backend(address: "127.0.0.1", port: UInt32($0))
        }
        balancer.follow(PortTable([ListeningPort(UInt32(port)): backends]))
    }

    func stop() { balancer.follow(PortTable()) }
}

/// HAProxy from Debian's package, or from the path in `SKEP_HAPROXY`.
private struct HAProxy: Balancer {
    private static let program: String? =
        ([ProcessInfo.processInfo.environment["SKEP_HAPROXY"]].compactMap(\.self)
        + ["/usr/sbin/haproxy", "/usr/local/sbin/haproxy"])
        .first { FileManager.default.isExecutableFile(atPath: $0) }

    static var lack: String? { program == nil ? "haproxy is not installed" : nil }

    private let process = Process()
    private let settings: URL

    init(_ port: Int, _ replicas: [Int]) throws {
        settings = FileManager.default.temporaryDirectory
            .appending(path: "skep-haproxy-\(UInt32.random(in: 0 ... .max)).cfg")
        let servers = replicas.map { "  server s\($0) 127.0.0.1:\($0)\n" }.joined()
        let text = """
            global
              maxconn 4096
            defaults
              mode tcp
              timeout connect 1s
              timeout client 30s
              timeout server 30s
            listen published
              bind 127.0.0.1:\(port)
              balance roundrobin
            \(servers)
            """
        try Data(text.utf8).write(to: settings)
        process.executableURL = URL(filePath: Self.program ?? "")
        process.arguments = ["-db", "-f", settings.path]
        process.standardOutput = FileHandle.nullDevice
        process.standardError = FileHandle.nullDevice
        try process.run()
    }

    func stop() {
        process.terminate()
        process.waitUntilExit()
        try? FileManager.default.removeItem(at: settings)
    }
}
