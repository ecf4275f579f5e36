import Basics
import Machines
import SwarmModel

/// The Docker engines of a cluster's simulated machines.
///
/// Each engine is created on demand or restored from disk.
actor EngineHosts {
    private let files: EngineFiles?
    private let stateCache: EngineStateCache
    private var engines: [String: EngineHost] = [:]
    private var isClosed = false

    init(_ files: EngineFiles?, _ stateCache: EngineStateCache) {
        self.files = files
        self.stateCache = stateCache
    }

    /// Restores the saved engines and restarts containers according to their restart policies.
    func comeUp(_ context: EngineContext) async {
        for kept in files?.load() ?? [] {
            let engine = EngineHost(kept, context, files, stateCache)
            engines[kept.machine] = engine
            await engine.comeUp()
        }
    }

    func engine(of machine: String, _ context: EngineContext) async -> EngineHost {
        if let engine = engines[machine] { return engine }
        let fresh = MachineEngine(
            machine: machine,
            seed: UInt64.random(in: .min ... .max),
            now: await context.now
        )
        // Another caller may have created the engine during the await.
        if let engine = engines[machine] { return engine }
        let engine = EngineHost(fresh, context, files, stateCache)
        engines[machine] = engine
        return engine
    }

    /// The existing engines, sorted by machine.
    var all: [EngineHost] { engines.keys.sorted().compactMap { engines[$0] } }

    /// Saves every engine again, because changes are not saved while the disk is full.
    func save() async {
        for engine in all { await engine.save() }
    }

    func close() async {
        guard !isClosed else { return }
        isClosed = true
        for engine in all { await engine.close() }
        stateCache.close()
    }
}
