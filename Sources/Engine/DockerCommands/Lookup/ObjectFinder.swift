import SwarmModel
import SwarmStore

/// Looks up objects as one node's engine does, where that node may be a worker.
struct ObjectFinder {
    let engine: TargetEngineState
    var lookup: StoreLookup { StoreLookup(store: engine.store) }

    /// Looks up a node; `self` refers to the queried node.
    func node(_ reference: String) throws(EngineError) -> Node {
        try engine.requireManager()
        if reference == "self", let node = engine.member { return node }
        return try lookup.node(reference)
    }

    func volume(_ name: String) throws(EngineError) -> Volume {
        if let node = engine.volumeNode, let volume = engine.store.volume(named: name, on: node) {
            return volume
        }
        throw .noVolume(name)
    }
}
