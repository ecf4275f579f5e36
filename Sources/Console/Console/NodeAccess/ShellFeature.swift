import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel

/// The shells that were left running in containers.
struct ShellFeature: ConsoleFeature {
    fileprivate(set) var detached: [DetachedExec] = []

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(_, .shells(let shells, let ended))):
            model.handle(shells: shells, ended: ended)
        default: break
        }
        return []
    }
}

extension ConsoleModel {
    /// Updates the list of detached shells, and reports those that were just detached or have
    /// ended.
    fileprivate mutating func handle(shells new: [DetachedExec], ended: DetachedExec?) {
        for shell in new where !shells.detached.contains(shell) {
            toast(
                "\(name(of: shell)) is still running: use :shells \(shell.number) to reattach",
                .information
            )
        }
        if let ended { toast("\(name(of: ended)) has ended", .information) }
        shells.detached = new
        refreshText()
    }

    /// Returns a shell's display name, such as `sh in web.1`.
    private func name(of shell: DetachedExec) -> String {
        let task = cluster?.name(of: .task(shell.task)).string ?? "\(shell.task)"
        return localized("\(shell.command.joined(separator: " ")) in \(task)")
    }

    func linesOfShells() -> [Line] {
        guard !shells.detached.isEmpty else {
            return [Line("no detached shells: press ctrl-p ctrl-q in a shell to detach", .dim)]
        }
        return shells.detached.map { shell in
            [
                Span("\(shell.number)".safe.padded(toWidth: 4), .accent),
                Span(name(of: shell), .text), Span("   :shells \(shell.number)".safe, .dim),
            ]
        }
    }

    /// Reattaches to a detached shell.
    mutating func comeBack(toShell number: Int) throws(PromptError) -> [ConsoleEffect] {
        if let reason = situation.stallReason(needsQuorum: false) { throw PromptError(reason) }
        guard shells.detached.contains(where: { $0.number == number }) else {
            throw PromptError("shell \(number) not found: use :shells to list detached shells")
        }
        return [.askNodes(.shell(number), takeNodeCallID())]
    }
}
