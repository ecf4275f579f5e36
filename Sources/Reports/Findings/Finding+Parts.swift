import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

// Joins the findings that report one problem, such as a failed update and its missing replicas.
extension [Finding] {
    /// Marks the parts, and returns the list in which each is joined to the finding that explains it.
    mutating func joinParts(in store: Store) -> [Finding] {
        var updates: [String: Int] = [:]
        var shortages: [String: Int] = [:]
        var stacks: [String: Int] = [:]
        for (index, finding) in enumerated() where finding.isProblem {
            if finding.kind == .replicas { shortages[finding.id] = index }
            guard finding.kind == .rollout else { continue }
            updates[finding.id] = index
            if let stack = finding.service.flatMap({ store.service($0)?.stack }) {
                stacks[stack] = stacks[stack] ?? index
            }
        }
        var joined = self
        for (index, finding) in enumerated() {
            let whole: Int? =
                switch finding.kind {
                case .replicas: updates[finding.id]
                case .marker where finding.operation?.kind == .rollout: updates[finding.id]
                case SwarmCheck.passedOver.kind: updates[finding.id] ?? shortages[finding.id]
                case .deployment where finding.isProblem: stacks[finding.name]
                default: nil
                }
            guard let whole else { continue }
            joined[whole].join(finding)
            self[index].isPart = true
        }
        return indices.filter { !self[$0].isPart }.map { joined[$0] }
    }
}

extension Finding {
    fileprivate mutating func join(_ part: Finding) {
        severity = max(severity, part.severity)
        // The count of replicas already has the stuck tasks.
        if part.kind != SwarmCheck.passedOver.kind {
            text = "\(text); \(part.textAsPart ?? part.text)"
        }
        if cause.isEmpty { cause = part.cause }
        // Swarm removes the task that has stopped an update after a few restarts.
        failedTask = part.failedTask ?? failedTask
        logLine = part.logLine ?? logLine
        change = change ?? part.change
        since = since ?? part.since
        // A restart would give a failed release to more tasks.
        let restart = Fix.Step.restart(service: name)
        let others = part.fixes.filter { kind != .rollout || !$0.steps.contains(restart) }
        for fix in others where !fixes.contains(where: { $0.isAlike(fix) }) { fixes.append(fix) }
    }
}

extension Fix {
    fileprivate func isAlike(_ other: Fix) -> Bool {
        steps.isEmpty ? self == other : steps == other.steps
    }
}
