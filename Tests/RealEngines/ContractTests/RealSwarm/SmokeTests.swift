import SuiteKit
import Testing

/// Runs the main commands on one real engine, and checks their results with docker.
@Suite(.optIn(.real)) struct SmokeTests {
    private static let stack = """
        services:
          web:
            image: busybox:latest
            command: ["sleep", "${RELEASE:-1}00000"]
            stop_grace_period: 1s
            configs: [page]
            secrets: [key]
            deploy: {replicas: 2, endpoint_mode: dnsrr, update_config: {monitor: 1s}}
        configs:
          page: {file: template, template_driver: golang}
        secrets:
          key: {file: template, template_driver: golang}
        """

    private static func step(_ line: String, runs commands: String...) -> ScriptDay {
        ScriptDay(
            line: line,
            question: "ps --format '{{.Command}}' | tr -d '\"' | sort",
            response: commands.joined(separator: "\n"),
            isEventual: true
        )
    }

    @Test(.timeLimit(.minutes(10)))
    func `deploys, backs up and aborts a canary, and restores the approved release`() async throws {
        try #require(Lab.obstacle == nil)
        try await RealEngine.with { engine in
            _ = try engine.file("template", "{{.Service.Name}};")
            _ = try engine.file("shop.yml", Self.stack)
            let (old, new) = ("sleep 100000", "sleep 200000")
            let deploy = "skep deploy --resolve-image never -c shop.yml shop"
            for step in [
                Self.step("\(deploy) --wait", runs: old, old),
                Self.step("RELEASE=2 \(deploy) --canary 1", runs: old, new),
                Self.step("skep backup -o b.tar && skep rollout abort shop", runs: old, old),
            ] { try await step.pass(on: engine) }
            try await engine.docker("service rm shop_web")
            try await engine.docker("config rm shop_page")
            try await Self.step("skep restore b.tar", runs: old, old).pass(on: engine)
            let container = try await engine.docker("ps -q").prefix(12)
            let files = try await engine.docker("exec \(container) cat /page /run/secrets/key")
            #expect(files == "shop_web;shop_web;")
        }
    }
}
