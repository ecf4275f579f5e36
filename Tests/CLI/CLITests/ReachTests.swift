import Basics
import ClusterSession
import Forecasting
import Localization
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Reports

/// Tests the advice for services that run but get no requests, and for tasks that end in known ways.
struct ReachTests {
    private static let socket =
        "--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock"
    private static let create = "docker service create -d --name"
    private static let router = "traefik.http.routers.a.rule=Host"
    private static let route =
        "-l traefik.enable=true -l \(router) -l traefik.http.services.a.loadbalancer.server.port=80"

    private var swarm: TestSwarm

    init() throws {
        swarm = try TestSwarm(workers: 0)
        try swarm.docker(
            "docker network create -d overlay front && docker network create -d overlay back"
        )
        try swarm.docker(
            "\(Self.create) proxy --network front \(Self.socket) traefik:v3.6 --providers.swarm --providers.swarm.exposedByDefault=false"
        )
    }

    private var problems: [ReachProblem] {
        ReachProblem.all(in: swarm.world.store.services.map(\.spec), store: swarm.world.store)
    }

    private func why(_ name: String) throws -> String {
        let question = try WhyQuestion(name, in: swarm.snapshot, at: swarm.now)
        return question.page(
            try swarm.world.placement(of: question.question),
            findings: swarm.findings.listed.about(question.service),
            width: 500
        ).map(\.text.string).joined(separator: "\n")
    }

    @Test mutating func `an old Traefik ignores the label of the Swarm provider`() throws {
        try swarm.docker("docker service rm proxy")
        try swarm.docker(
            "\(Self.create) proxy --network front \(Self.socket) traefik:v2.11 --providers.docker.swarmMode=true"
        )
        let flags = "--network front --network back -l traefik.swarm.network=front \(Self.route)"
        try swarm.docker("\(Self.create) site \(flags) plain:1.0")
        #expect(try why("site").contains("no traefik.docker.network label"))
    }

    @Test(arguments: [
        ("--network front --container-label \(router)", "container labels", true),
        (
            "--network front \(route.dropFirst("-l traefik.enable=true".count))",
            "lacks the label traefik.enable", true
        ),
        ("--network front -l traefik.enable=true -l \(router)", "cannot detect its port", true),
        ("--network back \(route)", "shares no network", true),
        (
            "--network front --network back -l traefik.swarm.network=back \(route)",
            "on network back", true
        ),
        ("--network front --network back \(route)", "several networks", false),
        (
            "--network front --network back -l traefik.docker.network=shop \(route)",
            "no network named shop", false
        ),
    ])
    mutating func `names the mistake in a route`(flags: String, text: String, isCertain: Bool)
        throws
    {
        try swarm.docker("\(Self.create) site \(flags) plain:1.0")
        #expect(try why("site").contains(text))
        #expect(swarm.findings.problems.count == (isCertain ? 1 : 0))
        let problem = try #require(problems.first)
        guard problem.fixes[0].opensDialog, let command = problem.fixes[0].dockerCommand else {
            return #expect(["container labels", "cannot detect its port"].contains(text))
        }
        try swarm.docker(command.text)
        #expect(problems == [])
    }

    @Test mutating func `says what it has checked for a correct route`() throws {
        try swarm.docker(
            "\(Self.create) site --network front --network back -l traefik.swarm.network=front \(Self.route) plain:1.0"
        )
        #expect(problems == [])
        let page = try why("site")
        #expect(
            page.contains("through Traefik (proxy)") && page.contains("skep network check --probe")
        )
    }

    @Test mutating func `a forecast reports a route that the change breaks`() throws {
        try swarm.docker("\(Self.create) site --network front \(Self.route) plain:1.0")
        let site = try #require(swarm.world.store.service(named: "site"))
        var spec = site.spec
        spec.task.networks = []
        let forecast = Forecaster.forecast(
            ForecastRequest([site.updating(to: spec)]),
            in: swarm.world,
            at: swarm.world.now,
            basis: .exact
        )
        let risks = Risk.all(in: forecast, before: swarm.world.store).map(\.message)
        #expect(risks.contains("site: Traefik (proxy) shares no network with it"))
    }

    @Test
    mutating func `a health check reaches its own container, but not the name of its service`()
        throws
    {
        let server =
            "alpine sh -c 'while true; do printf \"HTTP/1.0 200 OK\\r\\n\\r\\n\" | nc -l -p 80; done'"
        let options = "--network back --health-interval 2s --restart-delay 1h --health-cmd"
        try swarm.docker("\(Self.create) good \(options) 'wget -qO- http://localhost/' \(server)")
        try swarm.docker("\(Self.create) bad \(options) 'wget -qO- http://bad/' \(server)")
        #expect(swarm.findings.problems.map(\.name) == ["bad"])
        let page = try why("bad")
        #expect(page.contains("use 127.0.0.1") && !page.contains("--health-start-period"))
    }

    @Test mutating func `a command that finishes is not sent to its empty log`() throws {
        try swarm.docker("\(Self.create) tools alpine true")
        #expect(swarm.findings.problems.first?.fixes == [.keepRunning])
    }

    @Test mutating func `does not double a start period that has just failed`() throws {
        try swarm.docker(
            "\(Self.create) slow --health-cmd false --health-interval 2s --restart-delay 1h alpine sleep 1d"
        )
        #expect(try why("slow").contains("--health-start-period 60s"))
        try swarm.docker("docker service update -d --health-start-period 60s slow")
        swarm.run(.seconds(120))
        #expect(try why("slow").contains("a longer start period has not helped"))
    }
}
