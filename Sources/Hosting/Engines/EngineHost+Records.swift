import Machines
import SwarmModel

extension SingleContainer {
    /// Whether what is kept of it is the same, as far as a user can change it without a process.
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
