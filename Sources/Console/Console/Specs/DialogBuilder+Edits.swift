import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

// Dialogs for specs that were changed in an editor.
extension DialogBuilder {
    func editContents(_ reference: ObjectReference, _ edit: SpecEdit) -> DialogContent {
        let kind = ClusterState.kindWord(of: reference)
        let name = cluster.name(of: reference).string
        guard let version = cluster.version(of: reference) else { return Self.gone(kind) }
        var contents = DialogContent(
            title: "Update the spec of \(word: kind) \(name)",
            docker: "docker \(kind) update \(name)",
            verb: "Update"
        )
        do throws(JSONError) {
            let before = try JSONValue(bytes: Array(edit.before.utf8))
            let after = try JSONValue(bytes: Array(edit.after.utf8))
            if before.isEquivalent(as: after) {
                contents.addLine("No changes were made.", .dim)
                return contents
            }
        } catch {
            contents.rejection = "the edited spec is not valid JSON: \(error)"
            return contents
        }
        contents.lines += LineDifference.lines(from: edit.before, to: edit.after)
        if case .service(let id) = reference, let service = store.service(id) {
            if service.spec.mode.isJob {
                reportNextRun(of: service, &contents)
            } else {
                contents.addLine("Tasks are replaced if the task template changed.", .dim)
            }
            if service.updateStatus?.state == .updating {
                contents.warn("an update is in progress and will restart with the new spec")
            }
        }
        let command = edit.command(for: reference, version: version, in: store)
        contents.action = DialogAction(
            plan: command.map { plan(typed: [$0]) },
            forecast: command.map { ForecastPlan([$0]) } ?? .without(.unreadable),
            isVerbatim: true
        ) { [.send(.editedSpec(reference, version: version, edit), $0.record($1))] }
        return contents
    }
}

/// A line-by-line diff of two texts, with a few lines of context.
enum LineDifference {
    private static let around = 2
    /// The maximum number of lines to compare.
    ///
    /// Longer texts get a notice instead of a diff.
    private static let longest = 2_000

    static func lines(from before: String, to after: String) -> [Line] {
        let old = before.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let new = after.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        guard max(old.count, new.count) <= longest else {
            return [Line("The text is too long to be compared line by line.", .dim)]
        }
        let difference = new.difference(from: old)
        var removed: Set<Int> = []
        var added: Set<Int> = []
        for change in difference {
            switch change {
            case .remove(let offset, _, _): removed.insert(offset)
            case .insert(let offset, _, _): added.insert(offset)
            }
        }
        var all: [(mark: Character, text: String)] = []
        var position = 0
        for (index, line) in new.enumerated() {
            while removed.contains(position) {
                all.append(("-", old[position]))
                position += 1
            }
            if added.contains(index) {
                all.append(("+", line))
            } else {
                all.append((" ", line))
                position += 1
            }
        }
        while position < old.count {
            if removed.contains(position) { all.append(("-", old[position])) }
            position += 1
        }
        return shown(all)
    }

    private static func shown(_ all: [(mark: Character, text: String)]) -> [Line] {
        var near: Set<Int> = []
        for (index, line) in all.enumerated() where line.mark != " " {
            near.formUnion(max(0, index - around)...min(all.count - 1, index + around))
        }
        var lines: [Line] = []
        var last = -1
        for index in near.sorted() {
            if last >= 0, index > last + 1 { lines.append(Line("…", .dim)) }
            last = index
            let role: StyleRole =
                switch all[index].mark {
                case "+": .added
                case "-": .removed
                default: .dim
                }
            lines.append(Line("\(all[index].mark) \(all[index].text)".safe, role))
        }
        return lines
    }
}
