import Agents
import Basics
import ClusterSession
import FoundationEssentials
import Hosting
import Localization
import Operations
import PortBalancing
import Procedures
import Replicas
import SwarmModel

/// A local cluster, whose replicas are real processes or containers, and its resources.
struct LocalCluster: Sendable {
    /// The name of the cluster's subdirectory in the state directory.
    static let name = "local"
    static let usualNodes = 5
    private static let settlingTime = Duration.seconds(5)

    let directory: StateDirectory
    let runtime: RuntimeChoice

    init(_ options: ClusterOptions, runtime kind: RuntimeChoice.Kind? = nil, engine: String? = nil)
        throws
    {
        directory = try options.stateDirectory(below: Self.name)
        runtime = try RuntimeChoice(in: directory, kind: kind, engine: engine)
    }

    private var keepsDirectory: Bool { runtime.ownsDirectory != true }

    /// A running local cluster.
    struct Opened: Sendable {
        let host: ClusterHost
        let ports: PortBalancer
        /// User-facing warnings, such as a port that cannot be opened or an unreachable engine.
        let problems: AsyncStream<String>

        func close() async {
            await host.close()
            await ports.close()
        }
    }

    /// Opens the cluster, or creates it with `nodes` nodes, and adopts the replicas that are still
    /// running.
    func open(_ options: ClusterOptions, nodes: Int) async throws -> Opened {
        do { try directory.requireFree(runtime.fileNames) } catch { throw RunError(error) }
        let host = try await options.openHost(
            in: directory,
            name: Self.name,
            age: directory.holdsCluster ? .zero : Self.settlingTime,
            replicas: .runtime
        )
        let (problems, report) = AsyncStream.makeStream(of: String.self)
        let ports = PortBalancer { _, state in
            if case .refused(let message) = state { report.yield(message) }
        }
        do {
            if host.isNew {
                try await ClusterSetup(session: HostSession(host)).addNodes(nodes)
                await host.skip(Self.settlingTime)
            }
            let replicas = try await runtime.open(in: directory) { report.yield($0) }
            try runtime.keep(in: directory)
            _ = await ReplicaHost.begin(host, replicas) { snapshot, endpoints in
                ports.follow(PortTable(snapshot.store, endpoints: endpoints))
            }
        } catch {
            await host.close()
            if host.isNew { try? await directory.remove(keepsDirectory: keepsDirectory) {} }
            throw RunError(error)
        }
        return Opened(host: host, ports: ports, problems: problems)
    }

    /// Stops and removes only the resources that this cluster created.
    func remove(deletesVolumes: Bool) async throws {
        guard FileManager.default.fileExists(atPath: RuntimeChoice.file(in: directory)) else {
            throw RunError(
                """
                \(directory.path) was not removed, because it does not contain a `skep local` \
                cluster
                """
            )
        }
        do {
            try await directory.remove(keepsDirectory: keepsDirectory) {
                let replicas = try await runtime.open(in: directory)
                let volumes = try await replicas.volumeNames().uniqued().sorted()
                guard deletesVolumes || volumes.isEmpty else {
                    await replicas.leave()
                    let command =
                        "skep local down --state \(QuotedCommand.quoted(directory.path)) --accept data"
                    throw RunError(
                        "the cluster has volumes: \(Amount.list(volumes)). Nothing was removed. To delete their data too, run \(command)"
                    )
                }
                try await replicas.removeEverything()
                try FileManager.default.removeItem(atPath: RuntimeChoice.file(in: directory))
            }
        } catch {
            throw RunError(error)
        }
    }
}
