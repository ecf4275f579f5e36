import Localization
import Reports
import SwarmModel

extension Finding {
    /// Creates a finding about an object that no cluster has.
    init(
        _ kind: Kind,
        _ severity: Severity,
        id: String = "",
        name: String = "",
        message: String,
        reason: String = ""
    ) {
        // A stack is the only reference whose ID can be any text.
        let subject = Subject(id.isEmpty ? nil : .stack(id), name)
        self.init(kind, severity, subject, .init(named: message), cause: .init(named: reason))
    }
}
