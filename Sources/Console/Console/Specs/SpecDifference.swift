import Basics
import Localization
import SwarmModel
import SwarmStore

extension SpecDifference {
    /// The old value, or "none" if it is empty.
    var oldText: String { old.isEmpty ? localized("none") : old }
    var newText: String { new.isEmpty ? localized("none") : new }

    var summary: String { "\(field) \(oldText) → \(newText)" }
}

extension ClusterState {
    /// Returns the fields that differ between two service specs.
    ///
    /// Networks are shown by name.
    func differences(from old: ServiceSpec, to new: ServiceSpec) -> [SpecDifference] {
        SpecDifference.between(old, new) { store.network($0)?.name ?? $0.short }
            // The literal value "none" looks the same as an empty value, so hide that difference.
            .filter { $0.oldText != $0.newText }
            // The update config already shows each change of the canary's state.
            .filter { $0.field != "deploy.labels skep.canary" }
    }

    /// Describes how an object changed, so that the user can review an open confirmation dialog.
    func differences(from old: RowSubject?, to new: RowSubject) -> [String] {
        switch (old, new) {
        case (.service(let old)?, .service(let new)):
            return differences(from: old.spec, to: new.spec).map(\.summary)
                + Self.changed(
                    "update",
                    old.updateStatus?.state.rawValue,
                    new.updateStatus?.state.rawValue
                )
        case (.node(let old)?, .node(let new)):
            return SpecDifference.between(old.spec, new.spec).map(\.summary)
                + Self.changed("status", old.status.state.rawValue, new.status.state.rawValue)
                + Self.changed("observed role", old.role.rawValue, new.role.rawValue)
        case (.task(let old)?, .task(let new)):
            return Self.changed("state", old.state.word, new.state.word)
        default: return []
        }
    }

    private static func changed(_ field: String, _ old: String?, _ new: String?) -> [String] {
        old == new ? [] : ["\(field) \(old ?? localized("none")) → \(new ?? localized("none"))"]
    }
}
