import ClusterSession
import ServerAPI
import EngineClient
import EngineServer
import FoundationEssentials

/// Serves the engines of a cluster that is simulated in this process on a private socket.
///
/// Simulated nodes can therefore be queried with the same requests as real nodes.
actor SimulatedEngines {
    private let session: any ClusterSession
    private let version: String
    private var server: EngineServer?
    private var directory: String?
    private var beginning: Task<Result<String, AttachError>, Never>?

    init(session: any ClusterSession, version: String) {
        self.session = session
        self.version = version
    }

    /// Returns the connection settings for a simulated machine's engine.
    func target(of machine: String) async throws(AttachError) -> EngineTarget {
        let task = beginning ?? Task { await begin() }
        beginning = task
        var target = EngineTarget(
            address: .socket(path: try await task.value.get()),
            name: machine
        )
        target.machine = machine
        return target
    }

    private func begin() async -> Result<String, AttachError> {
        guard let directory = PrivateDirectory.make(for: "nodes") else {
            return .failure(
                .console("cannot start the simulated engines: cannot create a socket directory")
            )
        }
        let path = directory + "/engines"
        let server = EngineServer(
            session: session,
            roster: MachineDirectory(session: session),
            identity: EngineIdentity(version: version)
        )
        self.server = server
        self.directory = directory
        do {
            _ = try await server.start([EngineServer.Listener(.unix(path: path))])
            return .success(path)
        } catch {
            return .failure(.console("cannot start the simulated engines: \(error)"))
        }
    }

    func stop() async {
        _ = await beginning?.value
        await server?.stop()
        if let directory { try? FileManager.default.removeItem(atPath: directory) }
        server = nil
        directory = nil
        beginning = nil
    }
}
