import Basics
import Cells
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// The unfinished operations of every skep on this cluster, for the header and the operations page.
struct ClaimFeature: ConsoleFeature {
    /// Reading the claims examines every service, which is too slow for each snapshot.
    private static let interval = Duration.seconds(1)

    fileprivate(set) var all: [Claim] = []
    private var readAt = WallTime(nanoseconds: .min / 2)
    private var isStale = false

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .started, .rewound: model.claims.isStale = true
        case .changed(let differences):
            let hasChanged =
                !differences.services.isEmpty || !differences.nodes.isEmpty
                || !differences.configs.isEmpty
            if hasChanged || !model.claims.all.isEmpty { model.claims.isStale = true }
        case .sync:
            guard let due = nextWake(in: model), due <= model.now,
                let cluster = model.history.past?.present ?? model.cluster
            else { break }
            let before = model.claims.all
            model.claims = ClaimFeature(
                all: Claim.all(in: cluster.store, now: model.presentTime),
                readAt: model.now
            )
            if model.claims.all != before, [.operations, .maintenance].contains(model.surface) {
                model.refreshText()
            }
        default: break
        }
        return []
    }

    /// A running operation becomes an interrupted one without any change, when its lease expires.
    static func nextWake(in model: ConsoleModel) -> WallTime? {
        let claims = model.claims
        if claims.isStale { return claims.readAt + interval }
        return claims.all.contains { $0.state == .running } ? claims.readAt + interval * 5 : nil
    }
}

extension ConsoleModel {
    /// This console's subcommands that the page lists after the claims, newest first.
    private var listedSubcommands: [(id: OperationID, run: SubcommandRun)] {
        subcommands.runs.filter { id, run in
            let isRepeated =
                subcommands.runs.last { $0.run.call.arguments == run.call.arguments }?.id != id
            let hasFailed = ![nil, .done, .interrupted].contains(run.exitCode)
            return !run.call.isMaintenance && (run.isRunning || (hasFailed && !isRepeated))
        }.suffix(3).reversed()
    }

    private var selectedOperationKey: String? {
        guard case .text(let page) = pages.top.body, page.content == .operations else { return nil }
        return page.selectedKey
    }

    var selectedClaim: Claim? {
        selectedOperationKey.flatMap { key in claims.all.first { $0.name == key } }
    }

    /// Puts the unfinished operations above the log of this console's requests.
    func showOperations(above log: [Line], on page: inout TextPage) {
        let own = listedSubcommands
        let log =
            (cluster?.snapshot.hiddenRecordsWarning.map {
                Line($0, .warn).wrapped(toWidth: layout.logArea.columns)
            } ?? []) + log
        guard !claims.all.isEmpty || !own.isEmpty else { return page.show(log, rows: nil) }
        var table = TextColumns(["OPERATION", "STATE", "OWNER", "PROGRESS"])
        for claim in claims.all {
            table.add([
                Span(claim.name.safe),
                Span(claim.state.rawValue.safe, claim.state == .interrupted ? .warn : .progress),
                Span((claim.owner?.author ?? "-").safe, .dim), Span(claim.progress.safe),
            ])
        }
        for (_, run) in own {
            let progress =
                run.question != nil
                ? localized("waiting for your confirmation").safe
                : run.isRunning ? run.status : run.lines.last?.text ?? ""
            table.add([
                Span(run.call.title),
                Span((run.isRunning ? "running" : "failed").safe, run.isRunning ? .progress : .bad),
                Span("this console", .dim), Span(progress),
            ])
        }
        let keys = claims.all.map(\.name) + own.map { "\($0.id.number)" }
        page.show(
            table.lines + [Line(), Line("Requests from this console", .heading)] + log,
            rows: .init(first: 1, keys: keys)
        )
    }

    /// Opens the screen that shows the selected operation's progress.
    fileprivate mutating func openSelectedOperation() -> [ConsoleEffect] {
        if let number = selectedOperationKey.flatMap({ Int($0) }) {
            return openText(.subcommand(OperationID(number: number)))
        }
        guard let claim = selectedClaim else { return [] }
        switch (claim.kind, claim.service, claim.nodes.first) {
        case (.maintenance, _, _): return openText(.maintenance)
        case (.deployment, _, _): return openRollout(of: .stack(claim.subject))
        case (.volumeMove, let service?, _), (.pin, let service?, _):
            return openTable(.tasks(.service(service)))
        case (_, let service?, _): return openRollout(service)
        case (_, nil, let node?):
            return drains[node]?.isRunning == true
                ? openText(.safeDrain(node)) : openTable(.tasks(.node(node)))
        case (_, nil, nil): return []
        }
    }
}

enum ClaimCommands {
    static let actions: [Action] = [
        Action(
            "operation.open",
            "Show the operation's progress",
            hint: "show",
            keys: [.enter],
            in: [.claims]
        ) { $0.openSelectedOperation() },
        Action(
            "operation.resume",
            "Resume the operation",
            hint: "resume",
            keys: [.character("r")],
            in: [.claims],
            risk: .change,
            docker: "skep operations resume NAME",
            rejection: {
                $0.claim.map { $0.state == .running ? "the operation is still running" : nil }
                    ?? "no unfinished operation is selected"
            },
            perform: { model in
                model.selectedClaim.map { model.resume($0, origin: model.origin) } ?? []
            }
        ),
        Action(
            "operation.cancel",
            "Cancel the operation and revert its changes",
            hint: "cancel",
            keys: [.character("x")],
            in: [.claims],
            risk: .change,
            docker: "skep operations cancel NAME",
            rejection: { $0.claim == nil ? "no unfinished operation is selected" : nil },
            perform: { model in
                model.selectedClaim.map { model.cancel($0, origin: model.origin) } ?? []
            }
        ),
    ]

    /// Runs `:operations resume NAME` or `:operations cancel NAME`.
    static func run(_ call: Command.Call, in model: inout ConsoleModel) throws(PromptError)
        -> [ConsoleEffect]
    {
        if ["list", "ls", "wait"].contains(call.word(0)) { return try model.runSubcommand(call) }
        guard call.arguments.count > 1, ["resume", "cancel"].contains(call.word(0)) else {
            throw PromptError("usage: operations [resume|cancel NAME]")
        }
        let claim = try model.claim(named: call.word(1))
        if let reason = model.situation.stallReason { throw PromptError(reason) }
        let origin = (":" + call.line).safe
        return call.word(0) == "resume"
            ? model.resume(claim, origin: origin) : model.cancel(claim, origin: origin)
    }
}
