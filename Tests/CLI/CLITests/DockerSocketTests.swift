import Basics
import Localization
import Operations
import SwarmModel
import Testing

@testable import Reports

struct DockerSocketTests {
    private static let create =
        "docker service create -d --name proxy --mount type=bind,src=/var/run/docker.sock,dst=/s"

    private func demotion(in swarm: TestSwarm) throws -> [String] {
        NodeRequest(.role(.worker), of: try swarm.node("node3").id).plan(in: swarm.snapshot)
            .warnings.map(\.message)
    }

    @Test(
        arguments: [
            ("traefik:3 --providers.swarm", .failure),
            ("-e TRAEFIK_PROVIDERS_DOCKER_SWARMMODE=true traefik:2", .failure),
            ("-e SERVICES=1 tecnativa/docker-socket-proxy:1", .failure),
            ("-p mode=host,published=80,target=80 -l traefik.enable=true shop/edge:1", .failure),
            ("traefik:2 --providers.docker", .note), ("plain:1.0", .note),
        ] as [(String, Finding.Severity)]
    )
    func `a demotion warns before, and status reports afterward`(
        program: String,
        severity: Finding.Severity
    ) throws {
        var swarm = try TestSwarm(managers: 3, workers: 1)
        try swarm.docker("\(Self.create) --constraint node.hostname==node3 \(program)")
        swarm.run(.seconds(60))
        #expect(swarm.findings.all == [])
        #expect(try demotion(in: swarm).first?.hasPrefix("proxy") == true)

        try swarm.docker("docker node demote node3")
        swarm.run(.seconds(60))
        let finding = try #require(swarm.findings.all.first { $0.kind == .socket })
        #expect(finding.severity == severity)
        try swarm.docker(try #require(finding.fixes.first?.dockerCommand).text)
        swarm.run(.seconds(60))
        #expect(swarm.findings.all == [])
    }

    @Test(arguments: [
        "--mode global plain:1.0",
        "--constraint node.hostname==node3 --constraint node.role==manager traefik:3 --providers.swarm",
    ])
    func `an agent and a task that Swarm moves get no such warning`(flags: String) throws {
        var swarm = try TestSwarm(managers: 3, workers: 1)
        try swarm.docker("\(Self.create) \(flags)")
        swarm.run(.seconds(60))
        #expect(try demotion(in: swarm) == [])
        #expect(swarm.findings.all == [])
    }
}
