import Testing

@testable import DockerCommands

/// Tests Docker commands exactly as Swarm learners write them in their notes.
struct DockerNotesTests {
    /// Runs a line with stubbed results and returns the Docker commands that it invoked.
    private static func calls(_ line: String) throws -> [DockerReading] {
        var run = ShellRun(try ShellScript.read(line))
        var readings: [DockerReading] = []
        while true {
            switch run.next() {
            case .run(let call):
                readings.append(try DockerGrammar.read(call.arguments))
                run.respond(ShellRun.Outcome(output: "one\n"))
            case .write: run.respond(ShellRun.Outcome())
            case .finished: return readings
            }
        }
    }

    private static let lines = """
        docker swarm init
        docker swarm join --token SWMTKN-1-3-21kdfsdkfjsdfslvlnfvld-fdvdfvv 192.168.65.3:2377
        docker swarm join-token worker
        docker swarm join-token manager
        docker node ls
        docker service ls
        docker service ps timecheck
        docker container rm -f $(docker container ls --last 1 -q)
        docker service logs --since 10s timecheck
        docker service inspect timecheck -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}'
        docker service update --image diamol/ch12-timecheck:2.0 timecheck
        docker service update --rollback timecheck
        docker service rm timecheck
        docker network create --driver overlay iotd-net
        docker service create --detach --replicas 3 --network iotd-net --name iotd diamol/ch09-image
        docker container exec -it $(docker container ls --last 1 -q) sh
        docker service create --detach --name gallery --publish 8010:80 --replicas 2 diamol/gallery
        docker stack deploy -c ./todo-list/v1.yml todo
        docker stack ls
        docker stack services todo
        docker stack ps todo
        docker stack rm todo
        docker config create todo-list-config ./todo-list/configs/config.json
        docker config ls
        docker config inspect --pretty todo-list-config
        docker secret create todo-list-secret ./todo-list/secrets/secrets.json
        docker secret inspect --pretty todo-list-secret
        docker node update --label-add storage=raid $(docker node ls -q)
        docker volume ls -q
        docker-compose -f ./numbers/docker-compose.yml -f ./numbers/prod.yml config > stack.yml
        docker-compose -f ./a.yml -f ./b.yml --log-level ERROR config > stack.yml
        docker service inspect --pretty numbers_numbers-api
        docker node update --availability drain node5
        docker swarm leave --force
        docker node promote node5
        """.split(separator: "\n").map(String.init)

    @Test(arguments: lines) func `parses each line from the notes`(line: String) throws {
        let readings = try Self.calls(line)
        #expect(readings.count == (line.contains("$(") ? 2 : 1))
        for reading in readings {
            guard case .call = reading else {
                Issue.record("\(line) is \(reading)")
                continue
            }
        }
    }

    @Test func `substitutes the ID of the newest container into the line`() throws {
        let line = "docker container rm -f $(docker container ls --last 1 -q)"
        #expect(
            try Self.calls(line) == [
                .call(
                    Invocation(
                        command: ["container", "ls"],
                        flags: ["last": ["1"], "quiet": ["true"]]
                    )
                ),
                .call(
                    Invocation(
                        command: ["container", "rm"],
                        flags: ["force": ["true"]],
                        arguments: ["one"]
                    )
                ),
            ]
        )
    }

    @Test func `treats docker-compose config as docker stack config`() throws {
        let line = "docker-compose -f a.yml -f b.yml --log-level ERROR config > stack.yml"
        #expect(
            try Self.calls(line) == [
                .call(
                    Invocation(
                        command: ["stack", "config"],
                        flags: ["compose-file": ["a.yml", "b.yml"]]
                    )
                )
            ]
        )
    }

    /// Mistakes in the notes, each with Docker's error and the suggested correction.
    @Test(arguments: [
        (
            "docker service create -name timecheck --replicas 1 diamol/ch12-timecheck:1.0",
            "unknown shorthand flag: 'n' in -name", "--name"
        ),
        (
            "docker network --driver overlay test-12", "unknown flag: --driver",
            "'docker network create --driver overlay test-12'"
        ),
    ])
    func `a typo produces docker's error and a suggestion`(
        line: String,
        response: String,
        meant: String
    ) throws {
        let failure = #expect(throws: DockerCommandError.self) { try Self.calls(line) }
        #expect(failure?.message.hasPrefix(response + "\n\nUsage:  docker ") == true)
        #expect(failure?.message.hasSuffix("\n\nDid you mean \(meant)?") == true)
        #expect(failure?.status == 125)
    }

    @Test func `rejects a shell variable and names it in the error`() {
        let failure = #expect(throws: DockerCommandError.self) {
            try Self.calls("docker swarm init --advertise-addr $ip")
        }
        #expect(
            failure?.message == "variable expansion ($ip) is not supported: type the value instead"
        )
    }
}
