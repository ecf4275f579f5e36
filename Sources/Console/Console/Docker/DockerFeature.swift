import Basics
import Cells
import ClusterSession
import DockerCommands
import Localization
import Operations
import Reports
import SwarmModel

/// The docker command lines that were typed at the prompt.
struct DockerFeature: ConsoleFeature {
    fileprivate(set) var transcript = DockerTranscript()

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.dockerOutput(let id, let pieces, let status)):
            model.handle(docker: id, pieces, status: status)
        case .received(.dockerAsks(let id, let question)):
            return model.handle(docker: id, asks: question)
        case .received(.editedFile(let path, isChanged: true)): return model.showAgain(file: path)
        case .handled: return model.settleDocker()
        default: break
        }
        return []
    }

    mutating func begin(
        _ id: OperationID,
        line: SafeText,
        at now: WallTime,
        equivalent: LocalizedText?
    ) {
        // The dialog, the log of operations and its exports repeat this line.
        let mayHaveSecret = line.string.contains(
            #/secret +create|unlock|login|&& *(echo|printf) [^|]*>/#
        )
        let shown = mayHaveSecret ? CredentialMask.withoutInput(line.string).safe : line
        transcript.begin(id, shown, at: now, equivalent: equivalent)
    }

    mutating func lines(width: Int) -> [Line] { transcript.lines(width: width) }
}

// Handles the output and confirmation dialogs of running docker command lines.
extension ConsoleModel {
    /// Replaces the output of `cat` on the page after the user has edited that file.
    fileprivate mutating func showAgain(file path: String) -> [ConsoleEffect] {
        guard isDockerSeen, let entry = docker.transcript.entries.last,
            CommandArguments.split(entry.line.string) == ["cat", path]
        else { return [] }
        docker.transcript.removeLast()
        return (try? runDocker(entry.line.string)) ?? []
    }

    /// Records a command's output and exit code.
    fileprivate mutating func handle(
        docker id: OperationID,
        _ pieces: [ShellRun.Piece],
        status: Int32?
    ) {
        docker.transcript.add(pieces, status: status, to: id)
        if let status {
            let error =
                pieces.last { $0.isError }?.text.split(whereSeparator: \.isNewline).last ?? ""
            let message = String(error).safe
            noteForLesson(error: status == 0 ? nil : message.string)
            let end = operations.finish(id, status == 0 ? .done("") : .failed(message), at: now)
            if let operation = end, !isDockerSeen {
                status == 0
                    ? reportSuccess(of: operation)
                    : toast(operation.title + ": " + message, .failure)
            }
        }
        guard isDockerSeen else { return }
        refreshText()
        moveTextToEnd()
        if status != nil { showStart(of: id) }
    }

    /// Scrolls to the start of a command's output, if it is the latest command.
    private mutating func showStart(of id: OperationID) {
        guard case .text(var page) = pages.top.body,
            let height = docker.transcript.height(of: id, width: layout.logArea.columns)
        else { return }
        page.top = min(page.top, page.lines.count - height)
        pages.top.body = .text(page)
    }

    var isDockerSeen: Bool {
        if case .text(let page) = pages.top.body { page.content == .docker } else { false }
    }

    /// Opens the same confirmation dialog for a command's changes that a key would open.
    fileprivate mutating func handle(
        docker id: OperationID,
        asks question: DockerQuestion
    ) -> [ConsoleEffect] {
        guard let cluster, let entry = docker.transcript[id] else {
            return [.confirmDocker(id, agreed: [])]
        }
        var parts = [[0]]
        if case .changes(let plan) = question {
            let all = Array(plan.commands.indices)
            let isOneByOne = plan.commands.allSatisfy {
                Change(sameAs: $0, in: cluster.store) != nil
            }
            parts = isOneByOne ? all.map { [$0] } : [all]
        }
        let changes = parts.map { indices in
            Change.docker(
                DockerChange(
                    run: id,
                    line: entry.line.string,
                    question: question,
                    indices: indices
                )
            )
        }
        if let reason = situation.stallReason(needsQuorum: changes.contains(where: \.needsQuorum)) {
            handle(docker: id, [ShellRun.Piece(reason)], status: nil)
            return [.confirmDocker(id, agreed: [])]
        }
        docker.transcript.asked = id
        let dialog = Dialog(
            changes,
            input: nil,
            origin: (":" + entry.line.string).safe,
            cluster: cluster
        )
        open(late: dialog, after: entry.startedAt)
        return []
    }

    /// Confirms the changes of a docker command line, or returns `nil` if the dialog is not for
    /// one.
    mutating func agree(to dialog: Dialog) -> [ConsoleEffect]? {
        let parts = dialog.parts.filter(\.isPossible)
        let agreed = parts.compactMap(\.dockerChange)
        guard let first = agreed.first else { return nil }
        docker.transcript.asked = nil
        operations.add(
            Operation(
                id: first.run,
                at: now,
                title: dialog.contents.title.safe,
                origin: dialog.origin,
                subject: "",
                docker: first.line.safe,
                isAsynchronous: agreed.contains { Change.docker($0).isAsynchronous }
            )
        )
        return [.confirmDocker(first.run, agreed: agreed.flatMap(\.indices))]
    }

    /// Declines the changes of a dismissed dialog, and stops streaming commands whose page was
    /// closed.
    fileprivate mutating func settleDocker() -> [ConsoleEffect] {
        if docker.transcript.entries.isEmpty { return [] }
        var effects: [ConsoleEffect] = []
        if let id = docker.transcript.asked, !isAsking(about: id) {
            docker.transcript.asked = nil
            effects.append(.confirmDocker(id, agreed: []))
        }
        let isOpen = pages.path.contains { page in
            if case .text(let text) = page.body { text.content == .docker } else { false }
        }
        if !isOpen { effects += docker.transcript.takeUnseen().map { .stopDocker($0) } }
        return effects
    }

    /// Interrupts running commands, like Ctrl-C in a shell.
    ///
    /// Returns `nil` if none is running on this screen.
    mutating func stopDockerLines() -> [ConsoleEffect]? {
        guard layer == nil, isDockerSeen else { return nil }
        let running = docker.transcript.takeRunning()
        return running.isEmpty ? nil : running.map { .stopDocker($0) }
    }

    private func isAsking(about id: OperationID) -> Bool {
        var dialogs = [lateDialog].compactMap(\.self)
        if case .dialog(let dialog) = layer { dialogs.append(dialog) }
        return dialogs.contains { dialog in
            dialog.parts.contains { $0.dockerChange?.run == id }
        }
    }
}

extension DialogItem {
    fileprivate var dockerChange: DockerChange? {
        if case .docker(let change) = change { change } else { nil }
    }
}

extension ShellRun.Piece {
    fileprivate init(_ reason: LocalizedText) {
        self.init(text: localized(reason) + "\n", isError: true)
    }
}
