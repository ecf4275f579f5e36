import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    /// Opens the confirmation dialog for a change.
    mutating func ask(
        _ change: Change,
        input: String? = nil,
        origin: SafeText? = nil
    ) -> [ConsoleEffect] {
        ask([change], input: input, origin: origin)
    }

    mutating func ask(
        _ changes: [Change],
        input: String? = nil,
        origin: SafeText?
    ) -> [ConsoleEffect] {
        guard let cluster, !changes.isEmpty else { return [] }
        var dialog = Dialog(changes, input: input, origin: origin ?? self.origin, cluster: cluster)
        if isRunningLessonKeys { dialog.focusAsInLessons() }
        layer = .dialog(dialog)
        return []
    }

    /// Opens a dialog for all marked objects, or for the selection if none is marked.
    mutating func askAboutMarked(_ change: (ObjectReference) -> Change?) -> [ConsoleEffect] {
        let marked = table?.markedInOrder ?? []
        let subjects = marked.isEmpty ? [selection].compactMap(\.self) : marked
        return ask(subjects.compactMap(change), input: nil, origin: nil)
    }

    mutating func handle(_ key: Key, _ dialog: Dialog) -> [ConsoleEffect] {
        if case .chooseRollback(var checklist)? = dialog.change, checklist.handle(key) {
            return ask(.chooseRollback(checklist), origin: dialog.origin)
        }
        var dialog = dialog
        // A lesson's solution types a whole image.
        if lessons.isPressingKey { dialog.field.selectRepositoryToo() }
        if let cluster, dialog.stepCount(with: key, in: cluster) {
            layer = .dialog(dialog)
            return []
        }
        switch key {
        case .control("o"):
            dialog.showsDetails.toggle()
            dialog.scroll = 0
        case .escape,
            .character("n") where dialog.takesYesOrNo:
            layer = nil
            return []
        case .character("y") where dialog.takesYes:
            dialog.focus = .accept
            dialog.keepFocus()
            return enter(dialog)
        case .up: scroll(&dialog, by: -1)
        case .down: scroll(&dialog, by: 1)
        case .pageUp: scroll(&dialog, by: -5)
        case .pageDown: scroll(&dialog, by: 5)
        case .enter: return enter(dialog)
        case .control("y") where !dialog.dockerLine.isEmpty: return copy(dialog.dockerLine)
        case .left where dialog.focus != .field, .right where dialog.focus != .field, .tab,
            .backTab:
            let step = key == .left || key == .backTab ? -1 : 1
            if lessons.isPressingKey {
                dialog.moveLessonFocus(by: step)
            } else {
                dialog.moveFocus(by: step, entersField: key == .tab || key == .backTab)
            }
        case .character where dialog.focus != .field: dialog.rejectStrayText()
        default:
            guard dialog.focus == .field, dialog.field.handle(key) else { break }
            if let cluster { dialog.refresh(in: cluster) }
        }
        layer = .dialog(dialog)
        return []
    }

    private mutating func enter(_ dialog: Dialog) -> [ConsoleEffect] {
        if dialog.contents.needsAcceptance, !dialog.hasMoved || dialog.focus == .field,
            [.field, .cancel].contains(dialog.focus)
        {
            // Enter alone accepts no risk, but a lesson's author has chosen this action.
            if isRunningLessonKeys { return accept(dialog) }
            // The first Enter may be a habit, and must not close a refusal before it is read.
            var dialog = dialog
            if dialog.isReady { dialog.focus = .cancel }
            dialog.keepFocus()
            layer = .dialog(dialog)
            return []
        }
        if dialog.focus == .canary, let canary = dialog.change?.asCanary {
            return ask(canary, input: dialog.field.text, origin: dialog.origin)
        }
        if case .offer(let index) = dialog.focus {
            let change = dialog.contents.offers[index].change
            // The preview of such a subcommand is its dialog.
            guard case .subcommand(let call, _, _) = change, call.needsConfirmation else {
                return ask(change, origin: dialog.origin)
            }
            layer = nil
            return begin(call, origin: dialog.origin)
        }
        let lacksForecast = isForecastLate && dialog.isReady && !dialog.skipsForecast
        if dialog.isUnread || lacksForecast, dialog.focus != .cancel {
            var dialog = dialog
            dialog.markRead()
            if lacksForecast { dialog.skipsForecast = true }
            layer = .dialog(dialog)
            return []
        }
        switch dialog.focus {
        case .cancel, .canary, .offer:
            layer = nil
            return []
        case .field, .accept: return accept(dialog)
        case .alternative:
            guard let alternative = dialog.contents.alternative else { return [] }
            if let reason = situation.stallReason { return refuse(dialog, reason) }
            layer = nil
            switch alternative {
            case .drainNow, .allAtOnce:
                guard let cluster else { return [] }
                let chosen = Dialog(
                    [alternative.change],
                    input: nil,
                    origin: dialog.origin,
                    cluster: cluster
                )
                guard chosen.contents.needsAcceptance, !isRunningLessonKeys else {
                    return accept(chosen)
                }
                layer = .dialog(chosen)
                return []
            case .pullFirst(let imagePull):
                return beginPull(imagePull, origin: dialog.origin, then: dialog)
            }
        }
    }

    private var isRunningLessonKeys: Bool {
        lessons.isPressingKey || lessons.run?.script.isActive == true
    }

    /// Performs a dialog's action, unless changes are currently blocked or its input is incomplete.
    mutating func accept(_ dialog: Dialog) -> [ConsoleEffect] {
        let needsQuorum = dialog.parts.contains { $0.change.needsQuorum }
        if dialog.change?.isLocal != true,
            let reason = situation.stallReason(needsQuorum: needsQuorum)
        {
            return refuse(dialog, reason)
        }
        guard dialog.isReady else { return [] }
        layer = nil
        acceptedAt = now
        withTable { table, _ in table.marks = [] }
        if let effects = agree(to: dialog) { return effects }
        return dialog.parts.filter(\.isPossible).flatMap { part in
            part.contents.action?.perform(&self, Confirmation(part: part, dialog: dialog)) ?? []
        }
    }

    /// Shows a rejection in the dialog as well as in a toast, because a tall dialog hides the
    /// toasts.
    private mutating func refuse(_ dialog: Dialog, _ reason: LocalizedText) -> [ConsoleEffect] {
        var dialog = dialog
        dialog.show([reason.localized])
        dialog.scroll = 0
        layer = .dialog(dialog)
        toast(reason, .warning)
        return []
    }

    /// Sends the commands of a plan whose risks the user has accepted.
    mutating func send(_ plan: ChangePlan, _ confirmation: Confirmation) -> [ConsoleEffect] {
        let options = confirmation.part.contents.options
        let rollbacks = plan.draft.rollbacks.map(\.spec)
        return plan.acceptingRefusals().map { command in
            let id = record(confirmation)
            if options == RequestOptions(), rollbacks.isEmpty { return .perform(command, id) }
            return .send(.command(command, options, rollbacks: rollbacks), id)
        }
    }

    /// Adds a change to the operation log, where the user can stop one that `hasSteps`.
    mutating func record(_ confirmation: Confirmation, hasSteps: Bool = false) -> OperationID {
        let (part, dialog) = (confirmation.part, confirmation.dialog)
        let id = operations.takeID()
        operations.add(
            Operation(
                id: id,
                at: now,
                title: part.contents.title.safe,
                origin: dialog.origin,
                subject: subjectText(part.change.subject, version: part.version),
                docker: part.contents.docker.safe,
                change: part.change,
                input: dialog.hasField ? dialog.field.text : nil,
                originalInput: dialog.originalInput,
                hasSteps: hasSteps,
                known: part.known
            )
        )
        return id
    }

    /// Admits a request that needs no confirmation, such as simulated traffic.
    func admitted(_ request: DirectRequest) -> [AdmittedCommand] {
        cluster.flatMap { try? request.plan(in: $0.snapshot).admitted() } ?? []
    }

    /// Starts a command that needs no confirmation.
    mutating func start(
        _ command: AdmittedCommand,
        title: String,
        docker: QuotedCommand,
        subject: ObjectReference?,
        origin: SafeText
    ) -> ConsoleEffect {
        .perform(command, record(title: title, docker: docker, subject: subject, origin: origin))
    }

    mutating func record(
        title: String,
        docker: QuotedCommand,
        subject: ObjectReference?,
        origin: SafeText
    ) -> OperationID {
        let id = operations.takeID()
        operations.add(
            Operation(
                id: id,
                at: now,
                title: title.safe,
                origin: origin,
                subject: subjectText(subject, version: nil),
                docker: docker.safe
            )
        )
        return id
    }

    private func subjectText(_ reference: ObjectReference?, version: UInt64?) -> SafeText {
        guard let reference, let cluster else { return "" }
        var message = "\(ClusterState.kindWord(of: reference)) \(cluster.name(of: reference))"
        if reference.shortID != cluster.name(of: reference).string {
            message += " · \(reference.shortID)"
        }
        if let version, version > 0 { message += " · v\(version)" }
        return message.safe
    }

    // MARK: - Results

    mutating func handle(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> [ConsoleEffect] {
        defer { refreshText() }
        if noteBackground(id, result) { return [] }
        let areRequests = record(id, result)
        if case .failure(let error) = result {
            noteForLesson(error: error.message)
        } else {
            noteForLesson(error: nil)
        }
        switch result {
        case .success(let outcome):
            let warnings = (outcome.warnings + notes(of: outcome, id)).joined(separator: "; ")
            guard let operation = operations.finish(id, .done(warnings.safe), at: now) else {
                return []
            }
            if !areRequests, !awaitsEmptyNode(operation) {
                reportSuccess(of: operation)
            }
            if !warnings.isEmpty { toast(warnings.safe, .warning) }
        case .failure(let error):
            let message =
                (error == .outOfSequence
                ? localized("the object changed before the request arrived") : error.message).safe
            // The log of the user's own requests can be exported, and keeps the engine's text.
            guard let operation = operations.finish(id, .failed(error.message.safe), at: now) else {
                return []
            }
            if !areRequests { toast(operation.title + ": " + message, .failure) }
            if error == .outOfSequence { askAgain(operation) }
        }
        return []
    }

    /// Returns a message that says where the history discarded by a rewind is saved, and for how
    /// long.
    private func notes(of outcome: CommandOutcome, _ id: OperationID) -> [String] {
        guard let path = outcome.createdID,
            case .branch(_, _, let isForgotten)? = operations[id]?.change
        else { return [] }
        return [
            isForgotten
                ? localized("the discarded timeline is saved in \(path) until this console exits")
                : localized("the discarded timeline is saved in \(path)")
        ]
    }

    /// Reopens the dialog after a version conflict, showing the fields that changed.
    private mutating func askAgain(_ operation: Operation) {
        guard let cluster, let change = operation.change,
            change.subject.map({ cluster.exists($0) }) ?? true
        else { return }
        var again = Dialog(
            [change],
            input: operation.input,
            originalInput: operation.originalInput,
            origin: operation.origin,
            cluster: cluster
        )
        let current = change.subject.flatMap { cluster.subject($0) }
        let fields = current.map { cluster.differences(from: operation.known, to: $0) } ?? []
        again.show([localized("another client changed this object")] + fields)
        again.markUnread()
        open(late: again, after: operation.at)
    }
}

extension ConsoleModel {
    /// Scrolls a dialog's text.
    ///
    /// The offset is clamped so that scrolling back responds immediately.
    func scroll(_ dialog: inout Dialog, by rows: Int) {
        let last = Painter(model: self, size: size).layout(of: dialog).lastTop
        dialog.scroll = min(max(0, min(dialog.scroll, last) + rows), last)
    }
}

extension ConsoleModel {
    /// Rebuilds the open dialog after a node has reported something new.
    mutating func refreshDialog() {
        guard case .dialog(var dialog) = layer, let cluster else { return }
        let before = dialog.contents.dangers
        dialog.refresh(in: cluster)
        if dialog.contents.dangers != before { dialog.markUnread() }
        layer = .dialog(dialog)
    }
}
