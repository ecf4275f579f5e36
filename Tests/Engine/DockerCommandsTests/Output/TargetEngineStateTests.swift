import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import DockerCommands

/// Tests how the output depends on which engine is queried, and the queries that an engine cannot
/// serve.
@Suite struct TargetEngineStateTests {
    private var engine: TargetEngineState

    /// - Throws: an error if the cluster's JSON is invalid.
    init() throws { engine = try ServedCluster.shared.get().engine }

    private func output(_ line: String) throws -> ShellRun.Outcome {
        try #require(DockerOutput.output(Invocation(typed: line), by: engine))
    }

    private func id(of hostname: String) throws -> NodeID {
        try #require(engine.store.nodes.first { $0.description.hostname == hostname }).id
    }

    @Test mutating func `a worker reports only its own containers`() throws {
        engine.node = try id(of: "node4")
        engine.machine = nil
        let rejection = "Error response from daemon: \(EngineError.notAManager.message)\n"
        for line in [
            "service ls", "service ps once", "node ls", "node ps", "stack ls", "stack ps shop",
            "config ls", "secret ls", "service inspect once", "swarm join-token worker",
        ] {
            let result = try output(line)
            #expect(result.errors == rejection, "\(line)")
            #expect(result.status == 1)
        }
        #expect(try output("container ls").status == 0)
        #expect(
            try output("network ls --format '{{.Name}}' --filter scope=swarm").output == "ingress\n"
        )
    }

    @Test mutating func `swarm reads fail without a leader`() throws {
        engine.snapshot.managers.leader = nil
        #expect(
            try output("service ls").errors
                == "Error response from daemon: \(EngineError.noLeader.message)\n"
        )
        engine.rejection = .deadlineExceeded
        #expect(try output("node ls").errors.hasSuffix("context deadline exceeded\n"))
    }

    @Test mutating func `lists containers even without data from the node's machine`() throws {
        engine.machine = nil
        #expect(
            try output("container ls --format '{{.Names}} {{.State}}' --filter name=shop_agent")
                .output.hasSuffix(" running\n")
        )
        #expect(try output("image ls --format '{{.Repository}}'").output.contains("nginx\n"))
    }

    @Test mutating func `does not invent local networks for a real engine`() throws {
        engine.snapshot.source = .live(context: "prod")
        #expect(try output("network ls --filter scope=local -q").output == "")
        #expect(try output("network inspect bridge").status == 1)
    }

    @Test mutating func `prints the unlock key once autolock is enabled`() throws {
        var cluster = engine.store.cluster
        cluster.unlockKey = "SWMKEY-1-l49G5klPZ3mqeSUdKhGz/YvNDTuMc63F9YPQD+K60+M"
        engine.snapshot.store.update(cluster)
        #expect(try output("swarm unlock-key -q").output == "\(cluster.unlockKey ?? "")\n")
        #expect(
            try output("swarm unlock-key").output == """
                To unlock a swarm manager after it restarts, run the `docker swarm unlock`
                command and provide the following key:

                    SWMKEY-1-l49G5klPZ3mqeSUdKhGz/YvNDTuMc63F9YPQD+K60+M

                Remember to store this key in a password manager, since without it you
                will not be able to restart the manager.

                """
        )
    }

    @Test func `reports an object that was deleted after the lookup as missing`() throws {
        let line = Invocation(typed: "service inspect once")
        #expect(DockerOutput.objects(for: line, by: engine).count == 1)
        let result = try #require(DockerOutput.output(line, by: engine))
        #expect(result.output == "[]\n")
        #expect(result.errors == "Error: no such service: once\n")
    }

    @Test mutating func `an ID prefix must be unambiguous`() throws {
        let known = try #require(engine.store.service(named: "once"))
        let digits = "\(known.id)"
        let other = try #require(ServiceID(digits.dropLast() + (digits.hasSuffix("0") ? "1" : "0")))
        #expect(try output("service ps \(known.id.short) -q").status == 0)
        engine.snapshot.store.put(Service(id: other, spec: ServiceSpec(name: "twice")))
        #expect(
            try output("service inspect \(known.id.short)").errors
                == "Error response from daemon: service \(known.id.short) is ambiguous "
                + "(2 matches found)\n"
        )
        #expect(
            try output("service ps \(known.id.short)").errors
                == "multiple services found with provided prefix: \(known.id.short)\n"
        )
    }

    @Test(.timeLimit(.minutes(1)))
    mutating func `an asterisk matches any part of an image name except a slash`() throws {
        let name = String(repeating: "a", count: 60)
        engine.machine?.images = [ImageInfo(reference: "shop/\(name):1")]
        let stars = String(repeating: "*a", count: 30)
        for (pattern, count) in [
            ("shop/\(stars)*", 1), ("shop/\(stars)b", 0), ("s*p/a*:?", 1), ("s*:1", 0), ("*", 0),
        ] {
            let lines = try output("image ls -q \(pattern)").output.split(separator: "\n")
            #expect(lines.count == count, "\(pattern)")
        }
    }

    @Test func `a filter requires a name and a value`() throws {
        let result = try output("service ls --filter name")
        #expect(result.errors.hasPrefix(#"invalid argument "name" for "-f, --filter" flag: bad"#))
        #expect(result.status == 125)
    }

    @Test func `does not handle commands that change the cluster`() {
        for command in [["service", "create"], ["swarm", "leave"], ["stack", "deploy"], []] {
            let line = Invocation(command: command)
            #expect(!DockerOutput.covers(line))
            #expect(DockerOutput.output(line, by: engine) == nil)
        }
        let rotation = Invocation(
            command: ["swarm", "join-token"],
            flags: ["rotate": ["true"]],
            arguments: ["worker"]
        )
        #expect(!DockerOutput.covers(rotation))
    }
}
