import Agents
import UncheckedWrites
@testable import CLI
import ClusterSession
import ConsoleLoop
import Hosting
import SwarmModel
import SwarmStore
import Testing

@Suite struct LessonWriterTests {
    @Test(arguments: [
        "nginx",
        "--mode replicated-job --replicas 4 --max-concurrent 2 --entrypoint 'sh -c' alpine 'echo a b'",
        "--health-cmd 'wget -q localhost' --health-interval 2s --health-retries 2 --health-start-period 1m nginx",
        "--restart-condition on-failure --restart-max-attempts 3 --restart-window 1m --no-healthcheck nginx",
        "--update-delay 9s --update-monitor 1m --update-max-failure-ratio 0.25 --rollback-order start-first nginx",
        "--reserve-cpu 0.5 --reserve-memory 1G --limit-pids 9 --replicas-max-per-node 1 --placement-pref spread=node.labels.a nginx",
        "--network name=net,alias=db --endpoint-mode dnsrr -u 7 -w /tmp --read-only --stop-grace-period 3s nginx",
    ])
    func `a service written to a lesson matches the original service`(message: String) async throws
    {
        let configuration = HostConfiguration(
            storage: .memory,
            name: "here",
            seed: 1,
            catalog: .standard
        )
        let session = HostSession(try await ClusterHost.open(configuration))
        _ = try await session.perform(.addNode(NewNode(hostname: "node1", role: .manager)))
        let environment = SystemEnvironment(session: session, screen: nil, theme: "dark")
        let docker = UnattendedDocker(session: session, environment: environment)
        #expect(
            await docker.run(
                "docker network create -d overlay net && docker service create -d --name web \(message)"
            ) == nil
        )
        let snapshot = await session.snapshot()
        let before = try #require(snapshot.store.services.first).spec
        #expect(
            await docker.run("docker service rm web && " + ServiceLine(before, in: snapshot).text)
                == nil
        )
        let after = try #require(await session.snapshot().store.services.first).spec
        #expect(SpecDifference.between(before, after) == [])
        await session.close()
    }

    @Test func `a lesson has no credentials and none of skep's records`() throws {
        var swarm = try TestSwarm()
        let record = ConfigSpec(
            name: "history",
            labels: ["skep.deploy": "1"],
            data: Array("QQ".utf8)
        )
        try swarm.perform(.createConfig(record))
        try swarm.perform(.createConfig(ConfigSpec(name: "site", data: Array("password=QQ".utf8))))
        try swarm.docker("docker node update --label-add api.token=QQ node2")
        try swarm.docker(
            "docker service create -d --name web -e TOKEN=QQ -l auth.key=QQ -l skep.stopped=1@1 "
                + "--health-cmd 'redis-cli -a QQ ping' plain:1.0 serve --password=QQ"
        )

        let text = LessonWriter(swarm.snapshot).text

        #expect(text.contains("--name web") && text.contains("config create site"))
        #expect(!text.contains("QQ") && !text.contains("skep."), "\(text)")
    }
}
