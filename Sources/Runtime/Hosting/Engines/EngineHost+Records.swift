import Machines
import SwarmModel

extension EngineHost {
    /// Saves the engine and all of its containers.
    func save() {
        guard !isClosed else { return }
        files?.save(engine)
        for container in engine.listed { files?.save(container, of: engine.machine) }
    }
}

extension StandaloneContainer {
    /// Returns whether the stored fields that a user can change without running a process are
    /// equal.
    func isSameRecord(as other: StandaloneContainer?) -> Bool {
        guard let other else { return false }
        return name == other.name && config == other.config && host == other.host
            && run == other.run
            && endpoints == other.endpoints && files == other.files
    }
}

extension MachineEngine {
    /// Returns whether a user created a container, image, network or volume.
    ///
    /// Preinstalled images are added without an event, and are added again if they are lost.
    func hasNewObjects(since before: MachineEngine) -> Bool {
        var copy = self
        return objectCount > before.objectCount && !copy.takeEvents().isEmpty
    }

    private var objectCount: Int {
        containers.count + images.all.count + networks.count + volumes.count
    }
}

extension EngineError {
    static func noSignal(_ name: String) -> EngineError {
        EngineError(status: 400, message: "invalid signal: \(name)")
    }
}
