import Basics
import Cells
import Operations
import SwarmModel
import SwarmStore

/// How far a safe drain has come, in words.
struct DrainText {
    let drain: SafeDrain
    let width: Int

    func lines() -> [Line] {
        var text = Description()
        text.answer(state.words, state.slot)
        text.section("Safe drain of node \(drain.name)")
        text.line(counter("Moved away", drain.moved))
        text.line(counter("Healthy elsewhere", drain.healthy))
        if let refusal = drain.lastError, !drain.phase.isOver {
            text.field("Tried again", refusal, .warn)
        }
        text.section("Services")
        if drain.moves.isEmpty { text.line(Line("  none has to move", .dim)) }
        for item in drain.moves {
            text.line(line(item))
            guard let reason = item.obstacle?.text ?? item.replacementWarning else { continue }
            for row in reason.safe.wrapped(toWidth: max(20, width - 8)) {
                text.line(Line("      " + row, .warn))
            }
        }
        if !drain.stopping.isEmpty {
            let names = Amount.list(drain.stopping)
            text.line(Line("  stop with the drain, not replaced: \(names)", .dim))
        }
        if !drain.jobs.isEmpty {
            text.line(Line("  jobs, whose end is waited for: \(Amount.list(drain.jobs))", .dim))
        }
        text.line(Line())
        for words in notes { text.line(Line("  " + words.safe, .dim)) }
        return text.lines(width: width)
    }

    private var state: (words: LocalizedText, slot: StyleRole) {
        switch drain.phase {
        case .pausing: ("pausing the node", .progress)
        case .moving: ("moving its tasks to other nodes", .progress)
        case .held:
            ("held: some could not move; r tries again, D drains anyway, x gives up", .warn)
        case .draining: ("draining what is left", .progress)
        case .canceling: ("putting everything back", .warn)
        case .done where drain.isLost:
            ("the node is not ready: what ran there is replaced as after a loss", .warn)
        case .done where !drain.blocked.isEmpty:
            ("the node is drained; what could not move was stopped", .warn)
        case .done: ("the node is drained", .ok)
        case .canceled: ("given up: specs and node are as they were, what has moved stays", .warn)
        case .failed(let reason): (reason.words, .bad)
        }
    }

    private func counter(_ name: LocalizedText, _ count: Int) -> Line {
        let total = max(1, drain.total)
        let room = max(8, min(30, width - 40))
        let filled = drain.total == 0 ? room : count * room / total
        let bar = SafeText("█").repeated(filled) + SafeText("░").repeated(room - filled)
        return [
            Span("  " + name.safe.padded(toWidth: 18), .dim), Span(bar, .ok),
            Span(" \(count) of \(drain.total)", .text),
        ]
    }

    private func line(_ item: TaskMove) -> Line {
        var line: Line = [
            item.state.symbol, Span(item.name.safe.spaced(toWidth: 24), .text),
            Span(
                "\(item.count - item.left) of \(item.count) moved, \(item.healthy) healthy",
                .text
            ),
        ]
        if !item.allowsOverlap { line += Span("  stop-first", .warn) }
        if item.obstacle != nil { line += Span("  cannot move:", .bad) }
        if item.waitsForUpdate { line += Span("  waits for its own update", .dim) }
        return line
    }

    private var notes: [LocalizedText] {
        [
            "skep pauses the node, adds a temporary constraint to each service, and replaces "
                + "\(drain.parallelism) of its tasks at a time. Each replacement starts first, "
                + "except for services that write data."
        ]
    }
}
