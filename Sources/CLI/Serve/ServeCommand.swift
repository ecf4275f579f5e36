import ArgumentParser
import Basics
import ClusterSession
import Curses
import DockerCommands
import EngineServer
import Hosting
import Procedures
import ServerAPI
import SwarmStore

/// `skep serve`: serves a simulated cluster to the docker CLI and other clients, without the
/// console.
struct ServeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "serve",
        abstract: "Serve a simulated cluster to the docker CLI.",
        discussion: """
            Opens or creates your simulated cluster and serves the Docker Engine API on a \
            socket. Run the printed export command in another shell to point docker at it. The \
            nodes and containers are simulated, and `docker info` and `docker version` report \
            that.

            Examples:
              skep serve
              skep serve --state ./cluster --nodes 5 --managers 3
              skep serve --listen unix:///tmp/skep.sock
            """
    )

    @OptionGroup var serving: ServeOptions

    @Option(help: ArgumentHelp("Number of nodes in a new cluster.", valueName: "count"))
    var nodes = 1

    @Option(
        help: ArgumentHelp(
            "Number of managers in a new cluster. (default: 3, or 1 with fewer than 3 nodes)",
            valueName: "count"
        )
    )
    var managers: Int?

    @Flag(
        help:
            "Create the nodes outside of a swarm, so that you can run `docker swarm init` yourself."
    )
    var fresh = false

    @OptionGroup var cluster: ClusterOptions
    @OptionGroup var readOnly: ReadOnlyOption

    private static let settlingTime = Duration.seconds(5)

    func validate() throws {
        guard (1...500).contains(nodes) else {
            throw ValidationError("--nodes must be from 1 to 500, not \(nodes)")
        }
        guard managers.map({ (1...min(nodes, 7)).contains($0) }) ?? true else {
            throw ValidationError("--managers must be from 1 to --nodes, and at most 7")
        }
    }

    func run() async throws {
        let address = try ServeAddress.parse(serving.listen, isSecured: serving.tlsverify)
        let directory = try cluster.stateDirectory(below: nil)
        // Start a new cluster's clock in the past, so that the cluster has converged before the
        // first client connects.
        let age = directory.holdsCluster || fresh ? Duration.zero : Self.settlingTime
        let host = try await cluster.openHost(in: directory, name: "local", age: age)
        let session = HostSession(host)
        let names = (1...nodes).map { "node\($0)" }
        do {
            let isEmpty = await session.snapshot().store.nodeCount == 0
            if isEmpty, !fresh {
                try await ClusterSetup(session: session).addNodes(nodes, managers: managers)
                await host.skip(Self.settlingTime)
            }
            for note in host.notes { print(note) }
            let served = try await Serving.start(
                await readOnly.restrict(session),
                at: [address],
                options: serving,
                fresh: isEmpty && fresh ? names : []
            )
            served.announce()
            let publishing = serving.isPublishing ? PublishedPorts(of: session) : nil
            await Termination.wait()
            await publishing?.close()
            await served.stop()
        } catch {
            await session.close()
            throw error is ExitCode ? error : RunError(error)
        }
        await session.close()
    }
}

/// A running API server and its addresses.
struct Serving {
    let server: EngineServer
    /// The sockets and their lock files.
    let files: [String]
    let addresses: [ListenAddress]
    /// Whether TCP clients must present a certificate.
    let isSecured: Bool

    /// Starts serving a session.
    ///
    /// - Parameters:
    ///   - session: the cluster.
    ///   - addresses: the addresses that serve the engine of `options.node`.
    ///   - options: the node to serve, and the directory for per-node sockets.
    ///   - fresh: the nodes that have not joined a swarm yet.
    ///   - onlookers: an extra listener for a class trainer. It is left out of the returned
    ///     addresses if it is read-only.
    /// - Returns: the server and its addresses.
    /// - Throws: an error with a user-facing message.
    static func start(
        _ session: any ClusterSession,
        at addresses: [ListenAddress],
        options: ServeOptions,
        fresh: [String] = [],
        onlookers: EngineServer.Listener? = nil
    ) async throws -> Serving {
        let roster = MachineDirectory(session: session, fresh: fresh)
        let machines = await roster.names()
        if let node = options.node, !machines.contains(node) {
            throw RunError(UnknownMachine(name: node, known: machines))
        }
        let machine = options.node ?? (fresh.isEmpty ? nil : fresh.first)
        var listeners = addresses.map { EngineServer.Listener($0, machine: machine) }
        if let directory = options.directory {
            for name in machines {
                let address = try ServeAddress.parse("unix://\(absolute(directory))/\(name).sock")
                listeners.append(EngineServer.Listener(address, machine: name))
            }
        }
        if var onlookers {
            onlookers.machine = machine
            listeners.append(onlookers)
        }
        let server = EngineServer(
            session: session,
            roster: roster,
            identity: EngineIdentity(version: Skep.version),
            tls: options.tls
        )
        do throws(ListenError) {
            let addresses = try await server.start(listeners)
            let files = addresses.flatMap { address -> [String] in
                if case .unix(let path) = address { [path, path + ".lock"] } else { [] }
            }
            for file in files { SignalCleanup.add(file) }
            return Serving(
                server: server,
                files: files,
                addresses: onlookers?.isReadOnly == true ? addresses.dropLast() : addresses,
                isSecured: options.tls != nil
            )
        } catch {
            throw RunError(error)
        }
    }

    func stop() async {
        for file in files { SignalCleanup.drop(file) }
        await server.stop()
    }

    /// The addresses as notices for the console.
    var notes: [String] {
        addresses.map { "serving the Engine API: \(Self.export($0))" }
    }

    private static func export(_ address: ListenAddress) -> String {
        "export DOCKER_HOST=" + ShellQuoting.quoted(address.description)
    }

    /// Prints how to point the docker CLI at the cluster.
    func announce() {
        if let first = addresses.first {
            print("Serving the Engine API of a simulated cluster. In another shell:")
            print("  \(Self.export(first))")
            if isSecured, addresses.contains(where: { "\($0)".hasPrefix("tcp://") }) {
                print(
                    "  export DOCKER_TLS_VERIFY=1 DOCKER_CERT_PATH=...  (ca.pem, cert.pem, key.pem)"
                )
            }
        }
        for other in addresses.dropFirst() { print("  also listening on \(other)") }
        print("Press Ctrl-C to stop.")
        StandardOutput.flush()
    }

    private static func absolute(_ path: String) -> String {
        path.hasPrefix("/") ? path : StandardOutput.currentDirectory + "/" + path
    }
}

/// The error for a `--node` value that matches no node.
private struct UnknownMachine: Error, CustomStringConvertible {
    let name: String
    let known: [String]

    var description: String {
        "no such node: \(name) (available: \(known.joined(separator: ", ")))"
    }
}
