import Basics
import Machines
import SwarmModel

/// The engines of all machines of a cluster, each made when somebody asks for it, or because it was kept.
actor EngineHosts {
    private let files: EngineFiles?
    private let board: EngineBoard
    private var engines: [String: EngineHost] = [:]
    private var isClosed = false

    init(_ files: EngineFiles?, _ board: EngineBoard) {
        self.files = files
        self.board = board
    }

    /// Brings up the engines that were kept, with the containers that their policies start again.
    func comeUp(_ ground: EngineGround) async {
        for kept in files?.load() ?? [] {
            let engine = EngineHost(kept, ground, files, board)
            engines[kept.machine] = engine
            await engine.comeUp()
        }
    }

    func engine(of machine: String, _ ground: EngineGround) async -> EngineHost {
        if let engine = engines[machine] { return engine }
        let fresh = MachineEngine(
            machine: machine,
            seed: UInt64.random(in: .min ... .max),
            now: await ground.now
        )
        // Somebody else may have made it meanwhile.
        if let engine = engines[machine] { return engine }
        let engine = EngineHost(fresh, ground, files, board)
        engines[machine] = engine
        return engine
    }

    /// The engines that there are, by machine.
    var all: [EngineHost] { engines.keys.sorted().compactMap { engines[$0] } }

    func close() async {
        guard !isClosed else { return }
        isClosed = true
        for engine in all { await engine.close() }
        board.close()
    }
}
