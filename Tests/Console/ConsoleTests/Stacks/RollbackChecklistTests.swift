import Basics
import SwarmModel
import Testing

@testable import Console

struct RollbackChecklistTests {
    private var live: LiveCluster

    init() throws {
        live = try LiveCluster()
        for name in ["s_api", "s_web"] {
            try live.create(name, replicas: 1) {
                $0.labels[StackLabel.namespace] = "s"
                $0.task.container.environment = ["TOKEN=first"]
            }
            live.run(.seconds(20))
            try live.update(name) { $0.task.container.environment = ["TOKEN=second"] }
            live.run(.seconds(20))
        }
    }

    @Test mutating func `rolls back the selected services of an unclear deployment`() throws {
        live.command("rollout undo s")
        #expect(live.text.contains("[x] s_web") && live.text.contains("[ ] s_api"))
        live.type(" <down> <enter>")
        #expect(live.text.contains("Roll back service s_api"))
        live.type("<enter>")
        live.run(.seconds(20))
        #expect(
            try ["s_api", "s_web"].flatMap { try live.service($0).spec.task.container.environment }
                == ["TOKEN=first", "TOKEN=second"]
        )
    }

    @Test mutating func `the list of releases shows credentials only on request`() {
        live.command("rollout history s_web")
        live.type("<down>")
        #expect(live.text.contains("TOKEN **** → ****"))
        live.type("x")
        #expect(live.text.contains("TOKEN second → first"))
    }
}
