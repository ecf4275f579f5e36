import Localization
package import SwarmModel

extension SpecDifference {
    /// The old value, or "none" if it is empty.
    package var oldText: String { old.isEmpty ? localized("none") : old.string }
    package var newText: String { new.isEmpty ? localized("none") : new.string }

    /// The field with both values.
    package var summary: String { "\(field) \(oldText) → \(newText)" }
}
