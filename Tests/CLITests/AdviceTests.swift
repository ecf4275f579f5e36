import Basics
import ClusterSession
import Localization
import Operations
import ProgramKit
import SwarmModel
import SwarmStore
import Testing
@testable import CLI
@testable import Reports

struct AdviceTests {
    private static let resolve = #"failed to resolve reference "r.invalid/web:1": "#

    @Test(arguments: [
        (
            resolve + "pull access denied, repository does not exist or may require authorization",
            "no valid credentials"
        ),
        (resolve + "r.invalid/web:1: not found", "does not have this tag"),
        ("manifest for r.invalid/web:1 not found: manifest unknown", "does not have this tag"),
        (
            "no matching manifest for linux/amd64 in the manifest list entries: not found",
            "no build for the platform"
        ),
        (resolve + "429 Too Many Requests", "limits the pulls"),
        (resolve + "dial tcp: lookup r.invalid: no such host", "cannot reach the registry"),
        (#"Get "https://r.invalid/v2/": context deadline exceeded"#, "cannot reach the registry"),
        ("exec: executable file not found in $PATH", "command was not found"),
    ])
    func `each pull error of Docker 29 has its own fix`(error: String, expected: String) {
        let task = TaskSpec(container: ContainerSpec(image: "web"))
        #expect(
            TaskErrorAdvice.fix(for: error, of: task, service: "web", node: "n")?.english.contains(
                expected
            ) == true
        )
    }

    @Test func `a fix for a service in a stack has the lines for its file`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web")
        let fix = "docker service update --constraint-add 'node.hostname == a' web"
        #expect(
            try #require(swarm.snapshot.store.service(named: "web")).stackFileLines(for: fix) == nil
        )
        try swarm.update("web") { $0.labels[StackLabel.namespace] = "s" }
        #expect(
            swarm.snapshot.store.service(named: "web")?.stackFileLines(for: fix)
                == #"deploy: {placement: {constraints: ["node.hostname == a"]}}"#
        )
    }
}
