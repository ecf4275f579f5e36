import Agents
import Basics
import ClusterSession
import FoundationEssentials
import Hosting
import PortBalancing
import ProcessReplicas
import SwarmModel

/// A cluster of this machine whose replicas run for real, and all that belongs to it.
struct LocalCluster: Sendable {
    /// Its folder below the one of the user's own cluster.
    static let name = "local"
    private static let settlingTime = Duration.seconds(5)

    let folder: StateFolder

    /// A cluster at work.
    struct Opened: Sendable {
        let host: ClusterHost
        let ports: PortBalancer
        /// Ports that cannot be opened, in words for the user, as that comes up.
        let troubles: AsyncStream<String>

        func close() async {
            await host.close()
            await ports.close()
        }
    }

    /// Processes begin in an empty folder of the cluster's own unless their service names one.
    private func runtime() throws -> ProcessRuntime {
        let place = folder.path + "/processes"
        let workFolder = place + "/work"
        do {
            try FileManager.default.createDirectory(
                atPath: workFolder,
                withIntermediateDirectories: true
            )
            return try ProcessRuntime(ProcessSettings(folder: place, workFolder: workFolder))
        } catch {
            throw Failure(error)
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
            _ = await ReplicaHost.begin(host, try runtime()) { snapshot, endpoints in
                ports.follow(PortTable(snapshot.store, endpoints: endpoints))
            }
        } catch {
            await host.close()
            throw error
        }
        return Opened(host: host, ports: ports, troubles: troubles)
    }

    /// Ends and removes all that the cluster ever made, and nothing else.
    func remove() async throws {
        guard folder.holdsCluster else { return }
        do {
            try await folder.remove { try await runtime().removeEverything() }
        } catch {
            throw Failure(error)
        }
    }
}
