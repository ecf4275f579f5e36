import Foundation
import ProgramKit
import Testing

/// Breaks a swarm on the current engine, reads skep's diagnosis, and follows its advice.
extension LabTests {
    @Test func `names the causes of real failures, and its fixes work`() throws {
        try Lab.disposable(engine: .current) { lab in
            for failure in CausedFailure.all {
                #expect(throws: Never.self, "\(failure.name)") { try lab.diagnose(failure) }
                _ = try? lab.shell("docker service rm \(failure.name)")
            }
        }
    }

    @Test func `reports a node that keeps missing heartbeats, and names it in the logs`() throws {
        try Lab.disposable(engine: .current) { lab in
            try lab.shell(
                "docker service create -q --no-resolve-image --name agent --mode global lab/web:1"
            )
            let state = "docker node inspect -f '{{.Status.State}}' w2"
            for _ in 1...3 {
                #expect(try !lab.shell("skep status").contains("keeps missing heartbeats"))
                try lab.script("kill", "w2", "dockerd")
                try lab.output(of: state, showing: "down")
                try lab.output(
                    of: "skep logs agent 2>&1 || true",
                    showing: "node w2 is not available"
                )
                try lab.script("start", "w2")
                try lab.output(of: state, showing: "ready")
            }
            try lab.output(of: "skep status", showing: "node w2 keeps missing heartbeats")
        }
    }
}

extension Lab {
    fileprivate func diagnose(_ failure: CausedFailure) throws {
        let name = failure.name
        try shell(failure.managerSetup)
        try run(failure.nodeSetup, on: failure.node)
        let placement = failure.node.map { "--constraint node.hostname==\($0)" } ?? ""
        try shell(
            "docker service create -d --no-resolve-image --restart-delay 2s --name \(name) \(placement) \(failure.arguments)"
        )
        let report = try output(of: "skep why \(name)", showing: failure.cause)
        guard failure.isFixed else { return }

        try run(failure.nodeFix, on: failure.node)
        if let suggestion = failure.suggestion {
            let start = try #require(report.firstRange(of: suggestion), "\(report)").lowerBound
            let end = try #require(report[start...].firstRange(of: " " + name)).upperBound
            try shell(report[start..<end] + " --detach")
        }
        // A task in a crash loop is also running at times, but not for this long.
        let task = "docker service ps -f desired-state=running --format '{{.CurrentState}}' \(name)"
        try output(
            of: task + " | sed -E 's/Running ([4-9]|[0-9]{2}) seconds/stable/'",
            showing: "stable"
        )
        try output(of: "skep status", showing: "no problems found")
    }

    private func run(_ commands: String, on node: String?) throws {
        guard let node, !commands.isEmpty else { return }
        let setup =
            "cd \(directory)/\(node); export DOCKER_HOST=\(socket(node)) DOCKER_CONFIG=\(directory)/docker"
        try script("exec", node, "sh", "-ec", setup + "\n" + commands)
    }

    /// Repeats a command until it prints a text, and returns its output on one line.
    @discardableResult
    func output(of command: String, showing expected: String) throws -> String {
        let deadline = ContinuousClock.now + .seconds(90)
        var text = ""
        try wait(for: expected) {
            text = try shell(command).split(whereSeparator: \.isWhitespace).joined(separator: " ")
            return text.contains(expected) || .now > deadline
        }
        try #require(text.contains(expected), "\(command)")
        return text
    }
}
