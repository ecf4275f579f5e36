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
    @Test func `a fix for a service in a stack has the lines for its file`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web")
        func fix() throws -> Fix {
            let service = try #require(swarm.snapshot.store.service(named: "web"))
            return Fix("pin it", .change(service, .addConstraint("node.hostname == a")))
        }
        #expect(
            try fix().command == "docker service update --constraint-add 'node.hostname == a' web"
        )
        #expect(try fix().stackFileLines == nil)
        try swarm.update("web") { $0.labels[StackLabel.namespace] = "s" }
        #expect(
            try fix().stackFileLines
                == #"deploy: {placement: {constraints: ["node.hostname == a"]}}"#
        )
    }

    @Test func `a narrow screen continues a command with a backslash`() {
        let fix = Fix(
            "pin it",
            .update(service: "web", [.addConstraint("node.hostname == a")], isInStack: false)
        )
        #expect(
            Line(fix).wrapped(toWidth: 30).map(\.text.string) == [
                "pin it: ", "docker service update \\", "--constraint-add \\",
                "'node.hostname == a' web",
            ]
        )
        #expect(
            PageLine.all { Line(fix).wrapped(toWidth: 30) }.map(\.text.string) == [fix.text.english]
        )
    }
}
