import Operations
import Basics
import Localization
package import SwarmModel
import SwarmStore

extension SpecDifference {
    /// The summary without the values of an environment variable.
    var maskedSummary: String {
        guard field.hasPrefix("environment") else { return summary }
        let values = [old, new].map { $0.isEmpty ? localized("none") : IncidentReport.mask }
        return "\(field) \(values[0]) → \(values[1])"
    }

    /// Whether the field is a label with skep's own state.
    package var isInternal: Bool {
        ["deploy.labels ", "label "].contains {
            field.hasPrefix($0) && InternalLabel.contains(field.dropFirst($0.count))
        }
    }
}

extension ClusterState {
    /// Returns the fields that differ between two service specs.
    ///
    /// Networks are shown by name.
    package func differences(from old: ServiceSpec, to new: ServiceSpec) -> [SpecDifference] {
        SpecDifference.between(old, new) { store.network($0)?.name ?? $0.short }
            // The literal value "none" looks the same as an empty value, so hide that difference.
            .filter { Set([$0.before.unmasked, $0.after.unmasked]) != ["", "none"] }
            .filter { !$0.isInternal }
    }
}
