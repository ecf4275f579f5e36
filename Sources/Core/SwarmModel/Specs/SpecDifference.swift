package import Basics

/// A field that differs between two specs.
///
/// The field name and values are always in English.
package struct SpecDifference: Hashable, Sendable {
    /// The field name, such as `image` or `environment LOG`.
    package let field: String
    /// The old value, or empty if the field was unset.
    package private(set) var before: SpecText
    package private(set) var after: SpecText
    /// The effect of this change on the service's tasks.
    package let effect: TaskEffect

    package init(_ field: String, _ old: String, _ new: String, effect: TaskEffect = .none) {
        self.field = field
        before = SpecText(unmasked: old, environment: [])
        after = SpecText(unmasked: new, environment: [])
        self.effect = effect
    }

    package var withoutOldValue: Self {
        var added = Self(field, "", "")
        added.after = after
        return added
    }

    /// Lists the fields that differ between two service specs, in Compose file order.
    ///
    /// Specs that are equivalent to the managers have no differences, even if one spells out a
    /// default that the other omits.
    ///
    /// - Parameters:
    ///   - old: The old spec.
    ///   - new: The new spec.
    ///   - network: Returns the name of a network.
    /// - Returns: The differences.
    package static func between(
        _ old: ServiceSpec,
        _ new: ServiceSpec,
        network: (NetworkID) -> String = { $0.short }
    ) -> [SpecDifference] {
        if old == new, old.task.blocks == new.task.blocks { return [] }
        var found: [SpecDifference] = []
        var blocks: [SpecDifference] = []
        for field in SpecField.all {
            let parts = (field.parts(old, network), field.parts(new, network))
            if parts.0 == parts.1 { continue }
            let differences = between(parts.0, parts.1, field)
            if field.isBlock { blocks += differences } else { found += differences }
        }
        found += blocks.filter { block in
            !(found + blocks).contains { $0 != block && $0.field.hasPrefix(block.field) }
        }
        if found.isEmpty, old.effect(of: new) != .none {
            found = [SpecDifference("spec", "before", "now", effect: old.effect(of: new))]
        }
        let environment = old.task.container.environment + new.task.container.environment
        return found.map { difference in
            var known = difference
            known.before = SpecText(unmasked: difference.before.unmasked, environment: environment)
            known.after = SpecText(unmasked: difference.after.unmasked, environment: environment)
            return known
        }
    }

    private static func between(
        _ old: [SpecField.Part],
        _ new: [SpecField.Part],
        _ field: SpecField
    ) -> [SpecDifference] {
        let before = Dictionary(grouping: old, by: \.key)
        let after = Dictionary(grouping: new, by: \.key)
        let keys = Set(before.keys).union(after.keys).sorted()
        var found = keys.compactMap { key -> SpecDifference? in
            let (one, other) = (before[key] ?? [], after[key] ?? [])
            if one == other { return nil }
            let name = key.isEmpty ? field.name : "\(field.name) \(key)"
            return difference(name, one, other, field)
        }
        // Only the order of the entries changed.
        if found.isEmpty {
            found = [
                SpecDifference(
                    field.name,
                    old.map(\.key).joined(separator: ", "),
                    new.map(\.key).joined(separator: ", "),
                    effect: field.effect
                )
            ]
        }
        return found
    }

    private static func difference(
        _ name: String,
        _ old: [SpecField.Part],
        _ new: [SpecField.Part],
        _ field: SpecField
    ) -> SpecDifference {
        func text(_ parts: [SpecField.Part], withDetails: Bool) -> String {
            parts.map { part in
                let isPlain = !withDetails || part.detail.isEmpty
                return isPlain ? part.text : "\(part.text) (\(part.detail))"
            }.joined(separator: ", ")
        }
        let texts = (text(old, withDetails: false), text(new, withDetails: false))
        let needsDetails = texts.0 == texts.1
        return SpecDifference(
            name,
            needsDetails ? text(old, withDetails: true) : texts.0,
            needsDetails ? text(new, withDetails: true) : texts.1,
            effect: field.effect
        )
    }

    package static func between(_ old: NodeSpec, _ new: NodeSpec) -> [SpecDifference] {
        let labels = Set(old.labels.keys).union(new.labels.keys).sorted().map { key in
            SpecDifference("label \(key)", old.labels[key] ?? "", new.labels[key] ?? "")
        }
        let fields = [
            SpecDifference("availability", old.availability.rawValue, new.availability.rawValue),
            SpecDifference("role", old.role.rawValue, new.role.rawValue),
        ]
        return (fields + labels + [SpecDifference("name", old.name, new.name)])
            .filter { $0.before != $0.after }
    }
}
