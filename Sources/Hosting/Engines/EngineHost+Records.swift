import Machines
import SwarmModel

extension SingleContainer {
    /// Returns whether the stored fields that a user can change without running a process are
    /// equal.
    func isSameRecord(as other: SingleContainer?) -> Bool {
        guard let other else { return false }
        return name == other.name && config == other.config && host == other.host
            && run == other.run
            && endpoints == other.endpoints && files == other.files
    }
}

extension EngineError {
    static func noSignal(_ name: String) -> EngineError {
        EngineError(status: 400, message: "invalid signal: \(name)")
    }
}
