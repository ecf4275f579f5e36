import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Explains constraints that no available node satisfies, and finds a change that satisfies them.
struct ConstraintAdvice {
    private struct Rule {
        /// The text in the spec, which `--constraint-rm` must repeat exactly.
        let text: String
        let written: Constraint
        /// The constraint with its mistakes corrected.
        let intended: Constraint
    }

    private let service: Service
    private let nodes: [Node]
    private let store: Store
    private let rules: [Rule]

    /// - Parameters:
    ///   - service: The service.
    ///   - nodes: The nodes that are ready and active.
    ///   - store: The cluster's state.
    init(service: Service, nodes: [Node], store: Store) {
        (self.service, self.nodes, self.store) = (service, nodes, store)
        let spelling = ConstraintSpelling(store)
        rules = zip(service.spec.task.placement.constraints, service.parsedConstraints).map {
            Rule(text: $0, written: $1, intended: spelling.corrected($1))
        }
    }

    var reason: LocalizedText {
        let unmet = rules.filter { !nodes.contains(where: $0.written.matches) }
        guard let rule = (unmet.first { $0.written != $0.intended } ?? unmet.first)?.written else {
            let all = Amount.list(rules.map(\.written.description))
            return "no available node satisfies \(all) together"
        }
        let values = Set(nodes.compactMap(rule.actualValue))
        if values.isEmpty { return "\(rule) has an unknown key or an invalid address" }
        if values == [""] { return "no available node has \(rule.key)" }
        let actual = Amount.list(values.subtracting([""]).sorted(), limit: 4)
        return "no available node satisfies \(rule); the nodes have \(actual)"
    }

    var fixes: [Fix] {
        let intended = rules.map(\.intended)
        let corrected = rules.filter { $0.written != $0.intended }
        let correction = update(removing: corrected, adding: corrected.map(\.intended))
        if nodes.contains(where: { intended.allMatch($0) }) {
            return [Fix("correct the constraint", correction)]
        }
        if let (edits, choices) = labeling {
            let isClear = choices.count == 1
            let step = Fix.Step.label(node: isClear ? choices[0] : "NODE", edits)
            let names = choices.prefix(4).joined(separator: ", ")
            let title: LocalizedText =
                isClear || choices.count == nodes.count ? "label a node" : "label one of \(names)"
            let fix =
                corrected.isEmpty
                ? Fix(title, step) : Fix("\(title) and correct the constraint", step, correction)
            return [fix.needingInput(!isClear)]
        }
        let unmet = nodes.map { node in rules.filter { !$0.written.matches(node) } }
        let removal = update(removing: unmet.min { $0.count < $1.count } ?? [], adding: [])
        return [.addingNode, Fix("remove the constraint", removal)]
    }

    private func update(removing old: [Rule], adding new: [Constraint]) -> Fix.Step {
        .change(
            service,
            old.map { .removeConstraint($0.text) } + new.map { .addConstraint("\($0)") }
        )
    }

    /// The labels with which a node satisfies every constraint, and the nodes that need only those.
    ///
    /// A label may stand for data or hardware, so a node is preferred only if skep has evidence.
    private var labeling: (edits: [KeyEdit], nodes: [String])? {
        let intended = rules.map(\.intended)
        let options = nodes.compactMap { node -> (node: NodeID, edits: [KeyEdit])? in
            var labeled = node
            var edits: [KeyEdit] = []
            for rule in intended where !rule.matches(labeled) {
                guard let label = rule.nodeLabel else { return nil }
                let edit = KeyEdit(name: label, value: rule.comparison == .equal ? rule.value : nil)
                labeled.spec.labels[label] = edit.value
                edits.append(edit)
            }
            return intended.allMatch(labeled) ? (node.id, edits) : nil
        }
        let rejoined = store.nodes { intended.allMatch($0) }
            .compactMap { StaleNode($0, in: store)?.new.id }
        let homes = DataLocation(of: service, in: store, now: store.now).nodes ?? []
        let preferred = options.filter { (rejoined + homes).contains($0.node) }
        let choices = preferred.isEmpty ? options : preferred
        guard let best = choices.min(by: { $0.edits.count < $1.edits.count }) else { return nil }
        return (
            best.edits,
            choices.filter { $0.edits == best.edits }.map { store.argument(for: $0.node) }
        )
    }
}
