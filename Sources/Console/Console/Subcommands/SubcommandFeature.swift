import Basics
import Cells
import Localization
import Operations
import Procedures
import Reports

/// The output and the state of one subcommand.
struct SubcommandRun: Sendable {
    private static let maximumLines = 2_000

    let call: SubcommandCall

    fileprivate(set) var lines: [Line] = []
    fileprivate(set) var status = SafeText()
    fileprivate(set) var fraction: Double?
    fileprivate(set) var question: RunQuestion?
    fileprivate(set) var plan: MaintenancePlan?
    fileprivate(set) var risks: [(text: String, acceptance: RiskAcceptance)] = []
    fileprivate(set) var services: [ServiceWatch] = []
    fileprivate(set) var exitCode: SkepExitCode?
    /// The exit code of the user's own command.
    fileprivate(set) var exitStatus: Int32?
    fileprivate(set) var isPaused = false
    fileprivate(set) var isStopping = false
    fileprivate var isCanceled = false
    /// When the user last started or answered it.
    fileprivate var lastInput: WallTime
    /// Whether a dialog has shown the current question.
    fileprivate var isAsked = false

    var isRunning: Bool { exitCode == nil }

    fileprivate mutating func record(_ report: RunEvent) {
        switch report {
        // The run cannot tell this console's cancellation from another client's.
        case .line(_, isWarning: true) where isCanceled: break
        // The board shows the steps from the plan.
        case .line(_, isWarning: false) where plan != nil: break
        case .line(let text, let isWarning): lines.append(Line(text, isWarning ? .warn : .text))
        case .rejected(let text): lines.append(Line(text, .warn))
        case .commandOutput(let text): lines.append(Line("  " + text))
        case .status(let text, let done, _):
            status = text
            fraction = done
        case .question(let new):
            question = new
            isAsked = false
        case .maintenance(let latest): plan = latest
        case .services(let latest): services = latest
        case .drain, .rebalance, .storage, .prunePlan: break
        case .risks(let new, let node):
            risks += new.map { ($0.message, $0.acceptance(on: node)) }
        case .ended(let outcome):
            exitCode = outcome.code
            exitStatus = outcome.exitStatus
            question = nil
        }
        if lines.count > Self.maximumLines { lines.removeFirst(Self.maximumLines / 10) }
    }
}

/// The subcommands that this console has started.
struct SubcommandFeature: ConsoleFeature {
    private static let maximumRuns = 20

    /// The runs, oldest first.
    fileprivate(set) var runs: [(id: OperationID, run: SubcommandRun)] = []

    subscript(id: OperationID) -> SubcommandRun? { runs.last { $0.id == id }?.run }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.run(let id, let report)): model.handle(id, report)
        case .sync: return model.syncQuestions()
        // The operation may not have begun at that time.
        case .rewound:
            return model.subcommands.runs.filter(\.run.isRunning).flatMap {
                model.stopSubcommand($0.id)
            }
        default: break
        }
        return []
    }

    fileprivate mutating func change(_ id: OperationID, _ body: (inout SubcommandRun) -> Void) {
        if let index = runs.lastIndex(where: { $0.id == id }) { body(&runs[index].run) }
    }

    fileprivate mutating func add(_ run: SubcommandRun, as id: OperationID) {
        if runs.count >= Self.maximumRuns,
            let oldest = runs.firstIndex(where: { !$0.run.isRunning })
        {
            runs.remove(at: oldest)
        }
        runs.append((id, run))
    }
}

extension ConsoleModel {
    /// Starts a subcommand and opens its page.
    mutating func begin(_ call: SubcommandCall, origin: SafeText)
        -> [ConsoleEffect]
    {
        let id = operations.takeID()
        subcommands.add(SubcommandRun(call: call, lastInput: now), as: id)
        if let replaced = call.replaces { subcommands.change(replaced) { $0.isStopping = true } }
        if call.arguments.starts(with: ["operations", "cancel", "maintenance"]) {
            for (other, run) in subcommands.runs where other != id && run.call.isMaintenance {
                subcommands.change(other) { $0.isCanceled = true }
            }
        }
        operations.add(
            Operation(
                id: id,
                at: now,
                title: call.title.safe,
                origin: origin,
                subject: "",
                docker: call.commandLine.safe,
                hasSteps: true
            )
        )
        return openText(call.isMaintenance ? .maintenance : .subcommand(id)) + [
            .runSubcommand(call, id)
        ]
    }

    /// The subcommand whose output is on the current page.
    var shownSubcommand: (id: OperationID, run: SubcommandRun)? {
        guard case .text(let page) = pages.top.body, case .subcommand(let id) = page.content else {
            return nil
        }
        return subcommands[id].map { (id, $0) }
    }

    mutating func stopSubcommand(_ id: OperationID) -> [ConsoleEffect] {
        subcommands.change(id) { ($0.isStopping, $0.question) = (true, nil) }
        refreshText()
        return [.stopWork(id, awaitsStep: false)]
    }

    mutating func send(_ input: RunInput, to id: OperationID) -> [ConsoleEffect] {
        let now = now
        subcommands.change(id) { run in
            if case .pause(let isPaused) = input {
                run.isPaused = isPaused
            } else {
                (run.question, run.lastInput) = (nil, now)
            }
        }
        refreshText()
        return [.input(input, to: id)]
    }

    fileprivate mutating func handle(_ id: OperationID, _ report: RunEvent) {
        subcommands.change(id) { $0.record(report) }
        defer { refreshText() }
        guard let run = subcommands[id] else { return }
        switch report {
        case .rejected(let hint)
        where shownSubcommand?.id == id && layer == nil && run.lines.count == 1:
            returnToPrompt(from: id, hint)
        case .question(.some)
        where run.call.isMaintenance ? shownMaintenance == nil : shownSubcommand?.id != id:
            toast("\(run.call.title) waits for you; see :operations", .warning)
        case .ended(var outcome):
            if run.isStopping || run.isCanceled, outcome.code != .done {
                outcome = Outcome(.interrupted)
            }
            // A command that only reads has no outcome but its exit code.
            outcome.error =
                outcome.failure ?? run.lines.last { $0.spans.first?.role == .warn }?.text.string
            let isShown =
                run.call.isMaintenance ? shownMaintenance != nil : shownSubcommand?.id == id
            finish(id, outcome, isShown: isShown || outcome.code == .interrupted)
        default: break
        }
    }

    /// Gives a mistyped line back to the user, and leaves no failed operation behind.
    private mutating func returnToPrompt(from id: OperationID, _ hint: SafeText) {
        guard let origin = operations[id]?.origin.string, origin.hasPrefix(":") else { return }
        operations.remove(id)
        subcommands.runs.removeAll { $0.id == id }
        _ = pages.pop()
        arrive()
        var prompt = Prompt(.command, text: String(origin.dropFirst()))
        prompt.error = hint.string
        layer = .prompt(prompt)
    }

    /// Opens the dialog of a new question, and cancels a subcommand whose dialog was dismissed.
    fileprivate mutating func syncQuestions() -> [ConsoleEffect] {
        var effects: [ConsoleEffect] = []
        for (id, run) in subcommands.runs where !run.call.isMaintenance {
            guard let question = run.question, let cluster else { continue }
            let change = Change.answer(id, question, title: run.call.title, output: run.lines)
            var open = [lateDialog]
            if case .dialog(let dialog) = layer { open.append(dialog) }
            if run.isAsked {
                let isOpen = open.contains {
                    if case .answer(id, _, _, _)? = $0?.change { true } else { false }
                }
                if !isOpen { effects += stopSubcommand(id) }
            } else if shownSubcommand?.id == id, lateDialog == nil {
                subcommands.change(id) { $0.isAsked = true }
                self.open(
                    late: Dialog([change], input: nil, origin: "", cluster: cluster),
                    after: run.lastInput
                )
            }
        }
        return effects
    }
}
