import Basics
import Cells
import ClusterSession
import DockerCommands
import SwarmModel

// Docker lines on their way: their output, and what they ask first.
extension ConsoleModel {
    /// Takes in what a line has written, and how it ended.
    mutating func handle(docker id: OperationID, _ pieces: [ShellRun.Piece], status: Int32?) {
        transcript.add(pieces, status: status, to: id)
        if let status {
            let error =
                pieces.last { $0.isError }?.text.split(whereSeparator: \.isNewline).last ?? ""
            let words = String(error).safe
            lesson?.refusal = status == 0 ? nil : words.string
            let end = operations.finish(id, status == 0 ? .done("") : .failed(words), at: now)
            if let operation = end, !isDockerSeen {
                status == 0
                    ? toast("\(operation.title): done", .success)
                    : toast(operation.title + ": " + words, .failure)
            }
        }
        guard isDockerSeen else { return }
        refreshText()
        moveTextToEnd()
        if status != nil { showStart(of: id) }
    }

    /// Goes back to where a long answer begins, if it is the newest.
    private mutating func showStart(of id: OperationID) {
        guard case .text(var page) = pages.top.body,
            let height = transcript.height(of: id, width: layout.logArea.columns)
        else { return }
        page.top = min(page.top, page.lines.count - height)
        pages.top.body = .text(page)
    }

    var isDockerSeen: Bool {
        if case .text(let page) = pages.top.body { page.content == .docker } else { false }
    }

    /// Asks about the changes of a line, as a key would.
    mutating func handle(
        docker id: OperationID,
        asks question: DockerQuestion
    ) -> [ConsoleEffect] {
        guard let cluster, let entry = transcript[id] else {
            return [.answerDocker(id, agreed: [])]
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
        if let reason = situation.standstill(needsQuorum: changes.contains(where: \.needsQuorum)) {
            handle(docker: id, [ShellRun.Piece(reason)], status: nil)
            return [.answerDocker(id, agreed: [])]
        }
        transcript.asked = id
        let dialog = Dialog(
            changes,
            input: nil,
            origin: (":" + entry.line.string).safe,
            cluster: cluster
        )
        open(late: dialog, after: entry.startedAt)
        return []
    }

    /// Agrees to the changes of a docker line.
    mutating func agree(to dialog: Dialog) -> [ConsoleEffect]? {
        let parts = dialog.parts.filter(\.isPossible)
        let agreed = parts.compactMap(\.dockerChange)
        guard let first = agreed.first else { return nil }
        transcript.asked = nil
        operations.add(
            Operation(
                id: first.run,
                at: now,
                title: dialog.contents.title.safe,
                origin: dialog.origin,
                subject: "",
                docker: first.line.safe
            )
        )
        return [.answerDocker(first.run, agreed: agreed.flatMap(\.indices))]
    }

    /// Answers for a box that was closed, and ends what nobody sees any more.
    mutating func settleDocker() -> [ConsoleEffect] {
        if transcript.entries.isEmpty { return [] }
        var effects: [ConsoleEffect] = []
        if let id = transcript.asked, !isAsking(about: id) {
            transcript.asked = nil
            effects.append(.answerDocker(id, agreed: []))
        }
        let isOpen = pages.path.contains { page in
            if case .text(let text) = page.body { text.content == .docker } else { false }
        }
        if !isOpen { effects += transcript.takeUnseen().map { .stopDocker($0) } }
        return effects
    }

    /// Does what control-c does in a shell; `nil` where no line is under way on the screen.
    mutating func stopDockerLines() -> [ConsoleEffect]? {
        guard layer == nil, isDockerSeen else { return nil }
        let running = transcript.takeRunning()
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
