import ClusterSession
import EngineAPI
import EngineClient
import EngineServer
import FoundationEssentials

/// The engines of an embedded cluster's machines, at a socket that only this program knows.
///
/// So what is asked of a real node's engine is asked of a simulated one in the same words.
actor SimulatedEngines {
    private let session: any ClusterSession
    private let version: String
    private var server: EngineServer?
    private var folder: String?
    private var beginning: Task<Result<String, AttachFailure>, Never>?

    init(session: any ClusterSession, version: String) {
        self.session = session
        self.version = version
    }

    /// The way to a machine's engine.
    func target(of machine: String) async throws(AttachFailure) -> EngineTarget {
        let task = beginning ?? Task { await begin() }
        beginning = task
        var target = EngineTarget(
            address: .socket(path: try await task.value.get()),
            name: machine
        )
        target.machine = machine
        return target
    }

    private func begin() async -> Result<String, AttachFailure> {
        guard let folder = PrivateFolder.make(for: "nodes") else {
            return .failure(.helpless("the nodes", "no folder for their socket"))
        }
        let path = folder + "/engines"
        let server = EngineServer(
            session: session,
            roster: MachineDirectory(session: session),
            identity: EngineIdentity(version: version)
        )
        (self.server, self.folder) = (server, folder)
        do {
            _ = try await server.start([EngineServer.Listener(.unix(path: path))])
            return .success(path)
        } catch {
            return .failure(.helpless("the nodes", "\(error)"))
        }
    }

    func stop() async {
        _ = await beginning?.value
        await server?.stop()
        if let folder { try? FileManager.default.removeItem(atPath: folder) }
        (server, folder, beginning) = (nil, nil, nil)
    }
}
