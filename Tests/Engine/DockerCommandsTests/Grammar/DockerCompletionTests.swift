import Testing

@testable import DockerCommands

struct DockerCompletionTests {
    private static func complete(_ line: String) -> [String] {
        DockerCompletion(of: line) { kind, typed in
            switch kind {
            case .service: [.init("web", summary: "3/3"), .init("worker")]
            case .network: [.init("back"), .init("front")]
            case .file: [.init("\(typed)1.yml")]
            default: [.init("a-\(kind.rawValue)")]
            }
        }
        .candidates.map { $0.text + ($0.isWhole ? "" : "…") }
    }

    @Test(arguments: [
        ("doc", ["docker"]),
        ("docker se", ["secret", "service"]),
        ("docker service r", ["rm", "rollback"]),
        ("docker service rm w", ["web", "worker"]),
        ("docker service rm web w", ["worker"]),
        ("docker service scale we", ["web=…"]),
        ("docker service update --env-a", ["--env-add"]),
        ("docker service update --force --for", []),
        ("docker service create --replicas 2 --repl", ["--replicas-max-per-node"]),
        ("docker service create -e A=1 --env", ["--env", "--env-file"]),
        ("docker service update --update-order s", ["start-first", "stop-first"]),
        ("docker service update --update-order=sta", ["--update-order=start-first"]),
        ("docker service create --network f", ["front"]),
        ("docker service create --network=name=b", ["--network=name=back"]),
        ("docker service create --network name=back,al", ["name=back,alias=…"]),
        ("docker service create --mount type=volume,source=", ["type=volume,source=a-volume"]),
        ("docker service create --constraint node.r", ["node.role==…"]),
        ("docker service create --constraint node.role==", manager),
        ("docker service ls --quiet=t", ["--quiet=true"]),
        ("docker service ls -f mode=g", ["mode=global"]),
        ("docker service create nginx --na", []),
        ("docker service update --name x --f", []),
        ("docker swarm join-token ", ["worker", "manager"]),
        ("docker node inspect ", ["self", "a-node"]),
        ("docker ps --fo", ["--format"]),
        ("docker exec -it ", ["a-container"]),
        ("docker config create new ./v", ["./v1.yml"]),
        ("docker config create n", []),
        ("docker stack deploy -c v", ["v1.yml"]),
        ("docker rm -f $(dock", ["$(docker"]),
        ("docker rm -f $(docker ps --la", ["--last", "--latest"]),
        ("docker rm $(docker ps -q) a", ["a-container"]),
        ("docker ps; docker no", ["node"]),
        ("docker stack config -c a.yml > s", ["s1.yml"]),
        ("docker service inspect web -f '{{", []),
        ("docker nothing ", []),
        ("ls ", []),
    ])
    func `completes the last word of a line`(line: String, candidates: [String]) {
        #expect(Self.complete(line) == candidates)
    }

    private static let manager = ["node.role==manager", "node.role==worker"]

    @Test func `suggests flags if the command takes no names`() {
        #expect(
            Self.complete("docker stack config ") == ["--compose-file", "--skip-interpolation"]
        )
    }

    @Test func `each candidate has a description`() {
        let names = DockerCompletion(of: "docker service rm we") { _, _ in
            [.init("web", summary: "3/3")]
        }
        #expect(names.candidates.map(\.summary) == ["3/3"])
        let fields = DockerCompletion(of: "docker service create --update-order ") { _, _ in [] }
        #expect(fields.candidates.map(\.summary) == ["", "default"])
        let flags = DockerCompletion(of: "docker node update --ro") { _, _ in [] }
        #expect(flags.candidates.map(\.summary) == ["Role of the node"])
    }
}
