import Agents
import Basics
import ClusterSession
import FoundationEssentials
import Hosting
import PortBalancing
import Replicas
import SwarmModel

/// A cluster of this machine whose replicas run for real, and all that belongs to it.
struct LocalCluster: Sendable {
    /// Its folder below the one of the user's own cluster.
    static let name = "local"
    static let usualNodes = 5
    private static let settlingTime = Duration.seconds(5)

    let folder: StateFolder
    let runtime: RuntimeChoice

    init(_ options: ClusterOptions, runtime kind: RuntimeChoice.Kind? = nil, engine: String? = nil)
        throws
    {
        folder = try options.stateFolder(below: Self.name)
        runtime = try RuntimeChoice(in: folder, kind: kind, engine: engine)
    }

    /// A cluster at work.
    struct Opened: Sendable {
        let host: ClusterHost
        let ports: PortBalancer
        /// Ports that cannot be opened and an engine that is silent, in words for the user.
        let troubles: AsyncStream<String>

        func close() async {
            await host.close()
            await ports.close()
        }
    }

    /// Opens the cluster, or makes one of so many nodes, and takes over what still runs of it.
    func open(_ options: ClusterOptions, nodes: Int) async throws -> Opened {
        let host = try await options.openHost(
            in: folder,
            name: Self.name,
            age: folder.holdsCluster ? .zero : Self.settlingTime,
            replicas: .runtime
        )
        let (troubles, report) = AsyncStream.makeStream(of: String.self)
        let ports = PortBalancer { _, state in
            if case .refused(let words) = state { report.yield(words) }
        }
        do {
            if host.isNew {
                try await ClusterSetup(session: HostSession(host)).addNodes(nodes)
                await host.skip(Self.settlingTime)
            }
            let replicas = try await runtime.open(in: folder) { report.yield($0) }
            try runtime.keep(in: folder)
            _ = await ReplicaHost.begin(host, replicas) { snapshot, endpoints in
                ports.follow(PortTable(snapshot.store, endpoints: endpoints))
            }
        } catch {
            await host.close()
            if host.isNew { try? await folder.remove {} }
            throw Failure(error)
        }
        return Opened(host: host, ports: ports, troubles: troubles)
    }

    /// Ends and removes all that the cluster ever made, and nothing else.
    func remove() async throws {
        guard FileManager.default.fileExists(atPath: RuntimeChoice.file(in: folder)) else {
            throw Failure("\(folder.path) holds no cluster of skep local, and was left as it is")
        }
        do {
            try await folder.remove {
                try await runtime.open(in: folder).removeEverything()
                try FileManager.default.removeItem(atPath: RuntimeChoice.file(in: folder))
            }
        } catch {
            throw Failure(error)
        }
    }
}
