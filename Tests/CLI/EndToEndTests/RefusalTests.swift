import ProgramKit
import SuiteKit
import Testing

/// Follows each refusal's own advice and its override, and checks that the previews predict it.
@Suite(.optIn(.system)) struct RefusalTests {
    struct Case: CustomTestStringConvertible {
        let testDescription: String
        let setup: String
        let command: String
        var whatIf: String?
        /// Shell commands for the advice that the message gives in words.
        var advice: [String] = []

        /// A release that crashes fails again, which a wait would report.
        var detach: String { setup == RefusalTests.crash ? " --detach" : "" }
    }

    private static let stack = """
        services:
          web:
            image: plain:${WEB:-1}
            deploy: {replicas: 4, labels: {commit: "${COMMIT:-a}"}}
          db:
            image: plain:1
            volumes: ["data:/data"]
            deploy:
              placement: {max_replicas_per_node: "${LIMIT:-0}", constraints: ["node.hostname ${NODE:-== node2}"]}
              update_config: {order: "${ORDER:-stop-first}"}
        volumes: {data: {}}
        """
    private static let deploy = "skep deploy -c s.yml s"
    private static let crash = "! WEB=crash \(deploy) --wait"
    private static let canary = "skep set image s_web=plain:2 --canary 1"
    /// Lets the database run on either worker, while its task stays on node2.
    private static let unpin = "NODE='!= node1' \(deploy) --wait"

    private static let cases = [
        Case(
            testDescription: "a scale during a failing update",
            setup: crash,
            command: "skep scale s_web=5",
            whatIf: "scale s_web 5"
        ),
        Case(
            testDescription: "the same failing file",
            setup: crash,
            command: "WEB=crash \(deploy)"
        ),
        Case(
            testDescription: "a failing file with a new label",
            setup: crash,
            command: "COMMIT=b WEB=crash \(deploy)",
            advice: ["WEB=2 \(deploy) --wait"]
        ),
        Case(
            testDescription: "a label during a canary",
            setup: canary,
            command: "skep label s_web a=1"
        ),
        Case(
            testDescription: "a scale that ends a canary",
            setup: canary,
            command: "skep scale s_web=1",
            whatIf: "scale s_web 1"
        ),
        Case(
            testDescription: "a restart during a deployment",
            setup:
                "(WEB=slow timeout -s KILL 180 \(deploy) --atomic >log 2>&1 &); until skep operations | grep -q 'wave 1'; do :; done",
            command: "skep restart s_db",
            whatIf: "restart s_db"
        ),
        Case(
            testDescription: "a start while the node with the data is drained",
            setup: "\(unpin) && skep scale s_db=0 --wait && skep drain node2",
            command: "skep scale s_db=1",
            whatIf: "scale s_db 1",
            advice: ["skep activate node2"]
        ),
        Case(
            testDescription: "start-first without room next to the data",
            setup: "export LIMIT=1 ORDER=start-first; \(deploy) --wait && \(unpin)",
            command: "skep restart s_db",
            whatIf: "restart s_db",
            advice: ["LIMIT=1 \(unpin)"]
        ),
        Case(
            testDescription: "a second writer of a moved volume",
            setup: "skep volume move s_data --to node3 --yes",
            command: "skep scale s_db=2",
            whatIf: "scale s_db 2",
            advice: ["skep label s_db skep.overlap=allow"]
        ),
        Case(
            testDescription: "a return to a stale copy",
            setup: "skep volume move s_data --to node3 --yes",
            command: deploy,
            advice: ["sed -i 's/== node2/== node3/' s.yml"]
        ),
        Case(
            testDescription: "a label that reruns a job",
            setup:
                "echo 'services: {job: {image: alpine, command: [echo], deploy: {mode: replicated-job}}}' | skep deploy -c - j --wait",
            command: "skep label j_job a=1"
        ),
    ]

    private func inCluster(for item: Case, _ body: (Pipeline) throws -> Void) throws {
        let home = try Home()
        try home.write(Self.stack, to: "s.yml")
        let pipeline = try Pipeline(
            in: home,
            options: ["--nodes", "3", "--managers", "1", "--seed", "1", "--speed", "20"]
        )
        try pipeline.output(of: "\(Self.deploy) --wait && { \(item.setup); }")
        try body(pipeline)
        try pipeline.end()
    }

    @Test(arguments: cases)
    func `a refusal is predicted, and its advice and its override work`(item: Case) throws {
        var advice = item.advice
        try inCluster(for: item) { pipeline in
            let refused = try pipeline.run(item.command)
            let override = try #require(
                refused.errors.firstMatch(of: /--accept [a-z]+(:\w+)?/)?.0,
                "\(refused.errors)"
            )
            let dryRun = try pipeline.run("\(item.command) --dry-run 2>&1")
            #expect(refused.code == 1 && dryRun.code == 1 && dryRun.output.contains(override))
            if let question = item.whatIf {
                let forecast = try pipeline.run(
                    "skep what-if \(question) --exit-code --format json"
                )
                #expect(
                    forecast.code == 1 && forecast.output.contains(override),
                    "\(forecast.output)"
                )
            }
            try pipeline.output(of: "\(item.command) \(override)\(item.detach)")
            advice += refused.errors.matches(of: /skep (rollout|operations) \w+ [\w\/]+( --full)?/)
                .map { String($0.0) }
        }
        for line in advice {
            try inCluster(for: item) { pipeline in
                try pipeline.output(of: line)
                // The advice can leave a healthy update running, which a wait completes.
                try pipeline.output(of: "skep wait s && \(item.command)\(item.detach)")
            }
        }
    }

    @Test func `a command that skips a paused service changes the others, and fails`() throws {
        try inCluster(for: Self.cases[0]) { pipeline in
            for line in ["skep restart s", "WEB=crash COMMIT=b ORDER=start-first \(Self.deploy)"] {
                let index = "skep plan -c s.yml s -q"
                let before = try pipeline.run(index).output
                let dryRun = try pipeline.run("\(line) --dry-run 2>&1")
                #expect(dryRun.code == 1 && dryRun.output.contains("s_web is skipped"), "\(line)")
                let result = try pipeline.run("\(line) --format json")
                #expect(result.code == 1 && result.errors.contains("s_web is skipped"), "\(line)")
                #expect(result.output.contains(/"Refusal": ?"[^"]*s_web is skipped/), "\(line)")
                #expect(try pipeline.run(index).output != before)
            }
            let refused = try pipeline.run("WEB=crash COMMIT=b \(Self.deploy) --atomic")
            #expect(refused.errors.contains("there is nothing to undo"))
        }
    }
}
