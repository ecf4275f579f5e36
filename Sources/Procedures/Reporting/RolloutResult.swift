package import Basics
import ClusterSession
package import Operations
import POSIX
import Reports
import SwarmModel
import SwarmStore

/// The result of changing services or waiting for them.
package struct RolloutResult: Sendable {
    package enum Outcome: String, Sendable {
        /// The changes were sent, and the command did not wait.
        case sent
        /// Some services are still updating, and the command does not wait.
        case updating
        /// The canaries have reached their step, and the command does not wait for the next one.
        case canary
        case done, failed, superseded, timeout

        package init(_ outcome: RolloutWatch.Outcome) {
            self =
                switch outcome {
                case .done: .done
                case .failed: .failed
                case .superseded: .superseded
                case .canary: .canary
                }
        }

        var end: SkepExitCode {
            switch self {
            case .sent, .updating, .canary, .done: .done
            case .failed, .superseded: .failed
            case .timeout: .timedOut
            }
        }
    }

    private(set) var outcome: Outcome
    let services: [ServiceWatch]
    let snapshot: ClusterSnapshot
    var details: [ServiceID: [FailureDetails]] = [:]
    package var canaries: [ServiceID: CanaryStatus]
    var errors: [ServiceID: ReleaseErrors] = [:]
    var probe: JSONValue?
    /// Whether the whole stack was returned to its last good release.
    var isRolledBack = false
    /// The services that such a rollback has restored.
    var restored: Set<String> = []
    /// Lines to print after the reasons.
    var notes: [String] = []
    /// Why skep has left some services out.
    private var refusal: String?

    init(outcome: Outcome, services: [ServiceWatch], snapshot: ClusterSnapshot) {
        self.outcome = outcome
        self.services = services
        self.snapshot = snapshot
        canaries = CanaryStatus.all(of: services.map(\.id), in: snapshot)
    }

    /// Returns the result of a command that has left out some services, with a message for each.
    func skipping(_ messages: [String]) -> Self {
        guard !messages.isEmpty else { return self }
        var result = self
        result.notes += messages.map { "skep: \($0)" }
        result.refusal = messages.joined(separator: "; ")
        if outcome.end == .done { result.outcome = .failed }
        return result
    }

    /// Lines that explain why the rollout is incomplete, with the failure details of each service.
    var reasons: [String] {
        if outcome == .updating {
            return services.filter {
                !$0.state.reason.isEmpty && !$0.onlyWaitsForCanary
            }.map {
                "\($0.name): \($0.state.message)"
            }
        }
        guard outcome == .done || outcome.end != .done else { return [] }
        let problems = FindingList(snapshot, at: .now).problems
        // Running tasks do not show that a service has left its data.
        let unseen = problems.filter { $0.kind == .volume || $0.kind == .socket }
        if outcome == .done {
            return services.flatMap { unseen.about($0.id) }.flatMap { problem in
                ["\(problem.name): \(problem.message)"] + problem.fixes.lines(after: "  fix")
            }
        }
        var lines: [String] = []
        for service in services where service.state != .done {
            // One failure ends the whole wait, so the state of the other services is irrelevant.
            if outcome == .failed, !service.hasFailed, notes.isEmpty || service.failures.isEmpty {
                continue
            }
            if outcome == .superseded, !service.state.isOver { continue }
            lines.append("\(service.name): \(service.state.message)")
            lines += (details[service.id] ?? []).flatMap { $0.text(service: service.name) }
            lines += fixes(of: problems.about(service.id), for: service).lines(after: "  fix")
        }
        return lines
    }

    /// Returns the fixes that the failure details do not already show or make unnecessary.
    private func fixes(of problems: [Finding], for service: ServiceWatch) -> [Fix] {
        let failures = details[service.id] ?? []
        let shown = failures.compactMap { $0.fix(service: service.name)?.title }
        let lookups: [[Fix.Step]] = [
            [.readLogs(service: service.name)], [.askWhy(service: service.name)],
        ]
        return problems.flatMap(\.fixes).filter { fix in
            !shown.contains(fix.title) && (failures.isEmpty || !lookups.contains(fix.steps))
        }
    }

    /// The result as command output with the schema `skep.rollout/1`.
    var response: CommandReport {
        var response = CommandReport(
            schema: "skep.rollout/1",
            list: "Services",
            titles: ["SERVICE", "STATE", "TASKS", "IMAGE"]
        )
        response.facts = [
            .init(key: "Outcome", value: .string(outcome.rawValue)),
            .init(key: "Refusal", value: refusal.map { .string($0) } ?? .null),
        ]
        if let probe { response.facts.append(.init(key: "Probe", value: probe)) }
        if isRolledBack { response.facts.append(.init(key: "RolledBack", value: true)) }
        response.rows = services.map(row)
        response.remarks = services.flatMap { canaries[$0.id]?.lines ?? [] }.map { .init($0) }
        return response
    }

    private func row(_ service: ServiceWatch) -> CommandReport.Row {
        let image = snapshot.store.service(service.id)?.spec.task.container.image ?? ""
        let exists = snapshot.store.service(service.id) != nil
        let isRestored = restored.contains(service.name) && !service.hasFailed
        let (word, color) = (isRestored ? .rollingBack("") : service.state).mark
        var state = CommandReport.Cell(word, color)
        if isRestored {
            state = .init(exists ? "rolled back" : "removed", .warning)
        } else if service.isPaused, !service.hasFailed {
            state = .init(canaries[service.id] == nil ? "PAUSED" : "canary", .warning)
        }
        let running = exists ? snapshot.store.tally(of: service.id).running : 0
        // The watch ended before the rollback, so its count is out of date.
        let up =
            isRestored || isRolledBack && service.state != .done
            ? running : service.up
        return CommandReport.Row(
            name: service.name,
            json: [
                "Name": .string(service.name), "ID": .string("\(service.id)"),
                "State": .string(word), "Running": .number("\(up)"),
                "Wanted": .number("\(service.desired)"), "Image": .string(image),
                "Reason": .string(service.state.reason), "Paused": .bool(service.isPaused),
                "Canary": canaries[service.id]?.json ?? .null,
                "LogErrors": (errors[service.id] ?? canaries[service.id]?.errors)?.json ?? .null,
                "Failures": .array((details[service.id] ?? []).map(\.json)),
            ],
            cells: [
                .init(service.name), state,
                .init("\(up)/\(service.desired)"), .init(ImageMessages.short(image)),
            ]
        )
    }
}

extension ServiceWatch.State {
    /// The state as a stable keyword for scripts, and its color.
    fileprivate var mark: (word: String, color: CommandReport.Color) {
        switch self {
        case .turning: ("updating", .accent)
        case .settling: ("settling", .accent)
        case .done: ("done", .good)
        case .rollingBack: ("rollback", .bad)
        case .failed: ("failed", .bad)
        case .superseded: ("superseded", .warning)
        }
    }

    fileprivate var reason: String {
        switch self {
        case .turning(_, _, let obstacle): obstacle ?? ""
        case .settling, .done: ""
        case .rollingBack(let reason), .failed(let reason): reason
        case .superseded: message
        }
    }
}
