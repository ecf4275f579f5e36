import Localization
package import SwarmModel

extension SpecDifference {
    /// The old value, or "none" if it is empty.
    package var oldText: String { old.isEmpty ? localized("none") : old }
    package var newText: String { new.isEmpty ? localized("none") : new }

    /// The field with both values, unless they look like credentials.
    package var summary: String {
        let shown = withoutCredentials
        return "\(field) \(shown.oldText) → \(shown.newText)"
    }
}
