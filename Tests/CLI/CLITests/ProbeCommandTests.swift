import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Updates real processes under `skep local`, and checks what the probe concludes.
@Suite(.optIn(.system), .serialized) struct ProbeCommandTests {
    private struct Report: Decodable {
        struct Cause: Decodable { let cause: String }
        struct Burst: Decodable { let causes: [Cause] }
        struct Probe: Decodable {
            let succeeded: Int
            let failed: Int
            let bursts: [Burst]
        }

        let probe: Probe
    }

    private static let server = Installed.built("FlawedServer")

    private static func service(
        _ name: String,
        _ mode: String,
        isChecked: Bool = true,
        _ lines: String...
    ) -> String {
        let check =
            "healthcheck: {test: [CMD, \(server), check], interval: 500ms, start_period: 20s}"
        let all = [
            "image: any", "command: [\(server), \(mode)]", "stop_grace_period: 3s",
            "deploy: {update_config: {order: start-first, monitor: 2s}}",
        ]
        return "  \(name):\n"
            + (all + lines + (isChecked ? [check] : [])).map { "    \($0)\n" }.joined()
    }

    @Test(
        arguments: [
            ("graceful", true, nil), ("graceful", false, "no-health-check"),
            ("abrupt", true, "no-graceful-shutdown"),
            ("stubborn", true, "ignored-stop-signal"), ("proxy", true, "stale-proxy"),
        ] as [(String, Bool, String?)]
    )
    func `names the flaw that loses requests`(mode: String, isChecked: Bool, cause: String?)
        async throws
    {
        let swarm = try await ServedSwarm(localNodes: 1)
        let port = "ports: [\"\(Int.random(in: 20_000..<30_000)):80\"]"
        let registry = try swarm.write("", to: "registry")
        func file(_ release: Int) throws -> String {
            // Without a published port, the server would bind port 80, which needs root.
            let own = mode == "proxy" ? ", PORT: 19080" : ""
            let environment = "environment: {RELEASE: \(release), REGISTRY: \(registry)\(own)}"
            let services =
                mode == "proxy"
                ? Self.service("web", "graceful", environment)
                    + Self.service(
                        "proxy",
                        mode,
                        isChecked: false,
                        port,
                        "environment: {REGISTRY: \(registry)}"
                    )
                : Self.service("web", mode, isChecked: isChecked, port, environment)
            return try swarm.write("services:\n" + services, to: "stack.yml")
        }
        let first = try await swarm.skep(
            "deploy",
            "-c",
            try file(1),
            "s",
            "--wait",
            "--timeout",
            "4m"
        )
        let url = "http://127.0.0.1:\(port.filter(\.isNumber).prefix(5))/"
        let result = try await swarm.skep(
            "deploy",
            "-c",
            try file(2),
            "s",
            "--probe",
            url,
            "--max-errors",
            "0",
            "--format",
            "json",
            "--timeout",
            "4m"
        )
        let forward = try await swarm.skep("port-forward", "s_web", "80")
        await swarm.removeLocalCluster()
        #expect(forward.code == 1 && forward.errors.contains("Publish the port"))
        try #require(first.code == 0, "\(first.errors)")
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .custom {
            Key(stringValue: $0.last?.stringValue.lowercased() ?? "")
        }
        let probe = try decoder.decode(Report.self, from: Data(result.output.utf8)).probe
        #expect(probe.succeeded > 50)
        #expect(
            Set(probe.bursts.map { $0.causes.first?.cause }) == (cause == nil ? [] : [cause]),
            "\(result.errors)"
        )
        #expect((result.code == 0, probe.failed == 0) == (cause == nil, cause == nil))
    }

    private struct Key: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }
        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }
}
