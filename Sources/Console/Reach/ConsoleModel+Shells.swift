import Basics
import Cells
import SwarmModel

extension ConsoleModel {
    /// Takes in which commands are left running in containers, and says what is new about that.
    mutating func handle(shells new: [LeftShell], ended: LeftShell?) {
        for shell in new where !shells.contains(shell) {
            toast("\(name(of: shell)) goes on: :shells \(shell.number) comes back", .information)
        }
        if let ended { toast("\(name(of: ended)) has ended", .information) }
        shells = new
        refreshText()
    }

    /// `sh in web.1`.
    private func name(of shell: LeftShell) -> String {
        let task = cluster?.name(of: .task(shell.task)).string ?? "\(shell.task)"
        return localized("\(shell.command.joined(separator: " ")) in \(task)")
    }

    func linesOfShells() -> [Line] {
        guard !shells.isEmpty else {
            return [Line("no shell was left running: ctrl-p ctrl-q leaves one", .dim)]
        }
        return shells.map { shell in
            [
                Span("\(shell.number)".safe.padded(toWidth: 4), .accent),
                Span(name(of: shell), .text), Span("   :shells \(shell.number)".safe, .dim),
            ]
        }
    }

    /// Goes back to a command that was left running.
    mutating func comeBack(toShell number: Int) throws(CommandRefusal) -> [ConsoleEffect] {
        if let reason = situation.standstill(needsQuorum: false) { throw CommandRefusal(reason) }
        guard shells.contains(where: { $0.number == number }) else {
            throw CommandRefusal("there is no shell \(number): :shells lists those left running")
        }
        return [.askNodes(.shell(number), takeNodeCallID())]
    }
}
