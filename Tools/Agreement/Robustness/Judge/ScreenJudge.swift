import Basics
import Foundation
import JourneyKit
import ProgramKit
import SwarmModel
import TerminalKit

/// Keeps a console attached, and compares its screens with docker's view of the idle cluster (G10).
final class ScreenJudge {
    private typealias Service = ObservedCluster.Service

    private static let allowedDelay = Duration.seconds(10)
    /// A busy machine can starve the console, so a difference must also outlast this many readings.
    private static let fewestReadings = 40

    private let console: TerminalSession
    private let shell: TestShell

    /// The console is read-only, because it would otherwise supervise the updates under test.
    init(_ shell: TestShell) throws {
        self.shell = shell
        // A narrower dashboard drops the images to show the cause of a problem.
        console = try shell.attachConsole(
            ["--read-only", "unix://" + shell.testbed.cluster.engine.path],
            columns: 130,
            rows: 44
        )
    }

    /// Reads the pending frames, because a console blocks if its terminal is full.
    func keepUp() {
        while console.look(within: .zero) {}
    }

    func check() throws {
        try expect { lines, cluster in
            try cluster.services.lazy.compactMap { Self.rowDifference($0, lines, cluster) }.first
                ?? headerDifference(lines)
        }
        let cluster = try observe()
        for name in cluster.services.filter(\.isServer).map(\.name) {
            try console.type(":rollout \(name)<enter>")
            try expect { lines, cluster in
                cluster.service(named: name).flatMap { Self.rolloutDifference($0, lines, cluster) }
            }
        }
        try console.type(":dashboard<enter>")
    }

    private func observe() throws -> ObservedCluster {
        try ObservedCluster(stack: "shop", at: shell.testbed.cluster.engine)
    }

    private func expect(_ difference: ([String], ObservedCluster) throws -> String?) throws {
        CheckTally.count(.wrongScreen)
        let deadline = ContinuousClock.now + Self.allowedDelay
        for reading in 1... {
            console.look(within: .milliseconds(reading == 1 ? 50 : 250))
            let cluster = try observe()
            keepUp()
            guard
                let found = try console.terminal.hasEnded()
                    ? "the console has ended" : difference(console.picture.framedLines, cluster)
            else { return }
            if reading >= Self.fewestReadings, .now > deadline {
                throw GuaranteeViolation(
                    .wrongScreen,
                    by: ShellStep("skep attach"),
                    "\(found)\n\(console.picture.framed)"
                )
            }
        }
    }

    private func headerDifference(_ lines: [String]) throws -> String? {
        let status = try shell.testbed.cluster.skep(["status", "--exit-code"])
        return (status.code == 1) == lines[1].contains("problem")
            ? nil : "the header disagrees with skep status:\n\(status.output)"
    }

    private static func rowDifference(
        _ service: Service,
        _ lines: [String],
        _ cluster: ObservedCluster
    ) -> String? {
        guard let row = lines.first(where: { $0.hasPrefix("│\(service.name) ") }) else {
            return "\(service.name) has no row"
        }
        let image = service.image.prefix { $0 != "@" }.split(separator: "/").last ?? ""
        guard row.replacing("│", with: " ").contains(image + " ") else {
            return "\(service.name) has the image \(image)"
        }
        guard service.isServer else { return nil }
        if let replicas = service.replicas, !cluster.isCrashLooping(service) {
            // Swarm keeps the last reported state of the tasks on a node that is down.
            let running = cluster.tasks(of: service).count { task in
                task.state == "running" && cluster.node(of: task)?.isReady == true
            }
            let forms = [
                " \(running)/\(replicas)", " \(replicas)/\(replicas) +\(running - replicas)",
            ]
            if !forms.contains(where: { row.contains($0) }) {
                return "\(service.name) has \(running)/\(replicas) replicas"
            }
        }
        let looksActive = row.contains("updating") || row.contains("rolling back")
        let isWrong = service.hasFinishedUpdating ? looksActive : row.contains("● running")
        return isWrong ? "the update of \(service.name) is \(service.update ?? "over")" : nil
    }

    private static func rolloutDifference(
        _ service: Service,
        _ lines: [String],
        _ cluster: ObservedCluster
    ) -> String? {
        guard let top = lines.firstIndex(where: { $0.hasPrefix("┌─ rollout \(service.name) ") }),
            let progress = lines.first(where: { $0.contains(" updated") })
        else { return "the rollout of \(service.name) is not open" }
        let headline = lines[top + 1] + progress
        let words = [
            "completed": "complete", "rollback_completed": "complete", "paused": "PAUSED",
            "rollback_paused": "PAUSED",
        ]
        let isRolledBack =
            service.update == "rollback_completed" && headline.contains("ROLLED BACK")
        let expected = service.update.flatMap { words[$0] }
        let isWrong =
            expected.map { !headline.contains($0) }
            ?? (service.isUpdating && headline.contains("complete"))
        if isWrong, !isRolledBack, !headline.contains("CANARY"), !service.isHeld {
            return "the update of \(service.name) is \(service.update ?? "")"
        }
        if cluster.isCrashLooping(service) { return nil }
        let tasks = cluster.tasks(of: service)
        for task in cluster.serving(service) {
            let node = cluster.node(of: task)?.name ?? ""
            let slot = service.replicas == nil ? node : task.slot
            // A slot with two tasks shows the node of the newer one.
            let isAlone = tasks.count { $0.slot == task.slot && $0.isDesired } == 1
            let isShown = lines.contains {
                $0.hasPrefix("│\(slot) ") && $0.contains("\(task.id.prefix(5)) ●")
                    && ($0.contains(node) || !isAlone)
            }
            if !isShown { return "slot \(slot) of \(service.name) runs task \(task.id) on \(node)" }
        }
        let ended = tasks.first { task in
            task.state != "running" && lines.contains { $0.contains("\(task.id.prefix(5)) ●") }
        }
        return ended.map { "task \($0.id) of \(service.name) is \($0.state)" }
    }
}

extension ObservedCluster {
    fileprivate func serving(_ service: Service) -> [Task] {
        tasks(of: service).filter { $0.isServing && node(of: $0)?.isReady == true }
    }
}

extension ObservedCluster.Service {
    fileprivate var isServer: Bool {
        !isJob && spec[path: "TaskTemplate.RestartPolicy.Condition"].text ?? "any" == "any"
    }
}
