import Basics
import Localization
import SwarmModel
import SwarmStore

/// Corrects the common mistakes in a constraint, which Swarm accepts although no node matches.
struct ConstraintSpelling {
    private let store: Store
    private let nodes: [Node]
    /// The constraint keys of all labels in the cluster.
    private let labelKeys: [String]

    /// The names that images and other tools use, and the names that nodes report.
    private static let synonyms = [
        "amd64": "x86_64", "x64": "x86_64", "x86-64": "x86_64", "arm64": "aarch64",
        "arm": "armv7l", "master": "manager", "leader": "manager",
    ]

    init(_ store: Store) {
        self.store = store
        nodes = store.nodes
        let keys = nodes.flatMap { node in
            node.spec.labels.keys.map { "node.labels." + $0 }
                + node.description.engineLabels.keys.map { "engine.labels." + $0 }
        }
        labelKeys = Set(keys).sorted()
    }

    /// Returns the constraint that was probably intended, which may be the same one.
    func corrected(_ rule: Constraint) -> Constraint {
        guard let node = nodes.first else { return rule }
        var rule = rule
        if rule.actualValue(on: node) == nil, let key = validKey(for: rule.key) {
            rule = rule.with(key: key) ?? rule
        }
        let matching = nodes.filter(rule.matches)
        guard rule.comparison == .equal else { return rule }
        if rule.key.lowercased() == "node.id", let old = matching.first {
            return StaleNode(old, in: store).flatMap { rule.with(value: "\($0.new.id)") } ?? rule
        }
        guard matching.isEmpty else { return rule }
        let guesses =
            rule.key.lowercased().contains(".labels.") ? otherKeys(rule) : otherValues(rule)
        return guesses.first { nodes.contains(where: $0.matches) } ?? rule
    }

    private func validKey(for key: String) -> String? {
        let parts = key.split(separator: ".").map(String.init)
        if let index = parts.dropLast().firstIndex(where: { Self.isTypo($0, of: "labels") }) {
            let owner = Self.isTypo(parts[0], of: "engine") ? "engine" : "node"
            return ([owner, "labels"] + parts[(index + 1)...]).joined(separator: ".")
        }
        guard let last = parts.last?.lowercased() else { return nil }
        let word = ["architecture": "arch", "name": "hostname", "host": "hostname"][last] ?? last
        return (Constraint.attributeKeys + labelKeys).first {
            $0.lowercased().hasSuffix("." + word)
        }
            ?? Constraint.attributeKeys.first { Self.isTypo(key, of: $0) }
    }

    /// Tries the labels with a similar name, and the engine label in place of the node label or the
    /// reverse.
    ///
    /// A label's value is never guessed, because `ssd` and `hdd` are both intentional.
    private func otherKeys(_ rule: Constraint) -> [Constraint] {
        func name(_ key: String) -> String {
            key.split(separator: ".", maxSplits: 2).last.map(String.init) ?? key
        }
        guard !labelKeys.contains(rule.key) else { return [] }
        return labelKeys.filter { Self.isTypo(name(rule.key), of: name($0)) }
            .compactMap { rule.with(key: $0) }
    }

    private func otherValues(_ rule: Constraint) -> [Constraint] {
        let value = rule.value.lowercased()
        let similar = nodes.compactMap(rule.actualValue).uniqued().filter { actual in
            actual == Self.synonyms[value] || Self.synonyms[actual] == value
                || Self.isTypo(value, of: actual) || actual.lowercased().hasPrefix(value + ".")
        }
        return similar.count == 1 ? similar.compactMap { rule.with(value: $0) } : []
    }

    /// Names that differ in a digit, such as `node1` and `node7`, are different names.
    private static func isTypo(_ word: String, of other: String) -> Bool {
        word.lowercased() == other.lowercased()
            || other.count > 3 && word.filter(\.isNumber) == other.filter(\.isNumber)
                && NearestWord.nearest(to: word, among: [other]) != nil
    }
}

extension Constraint {
    fileprivate func with(key: String? = nil, value: String? = nil) -> Constraint? {
        try? Constraint(parsing: (key ?? self.key) + comparison.rawValue + (value ?? self.value))
    }
}
