package import ClusterSession
package import ServerAPI
import Machines
import NIOCore
import NIOPosix
import SwarmModel
import Synchronization
import TLS

/// Serves the Engine API for a cluster session on any number of sockets.
package actor EngineServer {
    /// An address and the machine whose engine is served there.
    package struct Listener: Hashable, Sendable {
        package var address: ListenAddress
        /// A hostname, or `nil` for any available manager.
        package var machine: String?
        /// Whether clients are read-only, so that they cannot make changes or run commands.
        package var isReadOnly: Bool

        package init(_ address: ListenAddress, machine: String? = nil, isReadOnly: Bool = false) {
            self.address = address
            self.machine = machine
            self.isReadOnly = isReadOnly
        }
    }

    private let session: any ClusterSession
    private let roster: MachineDirectory
    private let feed = EngineEventFeed()
    private let ledger = ExecRegistry()
    private let identity: EngineIdentity
    private let tls: ServerTLS?
    private let limits: ServerLimits
    private let count: ConnectionCount
    /// The threads of stopped servers.
    ///
    /// A request's task can still use its channel after a stop, so
    /// a thread is reused instead of shut down.
    private static let idleGroups = Mutex<[MultiThreadedEventLoopGroup]>([])
    private let connections = OpenChannels()
    private var group: MultiThreadedEventLoopGroup?
    private var executor: LoopExecutor?
    private var channels: [any Channel] = []
    private var files: [SocketFile] = []
    private var following: Task<Void, Never>?

    /// - Parameters:
    ///   - session: the cluster.
    ///   - roster: the cluster's machines.
    ///   - identity: the identity that the server reports.
    ///   - tls: the mutual TLS settings for TCP, or `nil` for no authentication.
    ///   - limits: the limits on client requests.
    package init(
        session: any ClusterSession,
        roster: MachineDirectory,
        identity: EngineIdentity,
        tls: ServerTLS? = nil,
        limits: ServerLimits = ServerLimits()
    ) {
        self.session = session
        self.roster = roster
        self.identity = identity
        self.tls = tls
        self.limits = limits
        count = ConnectionCount(maximum: limits.connections)
    }

    /// Starts listening.
    ///
    /// If any address fails, the listeners that already started are stopped.
    ///
    /// - Returns: the bound addresses, including any ports that the system chose.
    /// - Throws: ``ListenError`` with a message for the user.
    package func start(_ listeners: [Listener]) async throws(ListenError) -> [ListenAddress] {
        // One thread is enough because slow work runs elsewhere.
        let group =
            Self.idleGroups.withLock { $0.popLast() }
            ?? MultiThreadedEventLoopGroup(numberOfThreads: 1)
        self.group = group
        let executor = LoopExecutor(group.next())
        self.executor = executor
        var addresses: [ListenAddress] = []
        do throws(ListenError) {
            for listener in listeners {
                addresses.append(try await listen(listener, group, executor))
            }
        } catch {
            await stop()
            throw error
        }
        following = Task { [feed, session] in
            async let machines: Void = Self.follow(session as? any EngineSource, feed)
            await feed.follow(session)
            await machines
        }
        return addresses
    }

    private static func follow(_ source: (any EngineSource)?, _ feed: EngineEventFeed) async {
        if let source { await feed.follow(source) }
    }

    /// Stops listening, closes all connections and removes the socket files.
    package func stop() async {
        following?.cancel()
        for channel in channels { try? await channel.close() }
        channels = []
        for file in files { file.remove() }
        files = []
        executor?.close()
        connections.closeAll()
        if let group { Self.idleGroups.withLock { $0.append(group) } }
        group = nil
    }

    private func listen(
        _ listener: Listener,
        _ group: MultiThreadedEventLoopGroup,
        _ executor: LoopExecutor
    ) async throws(ListenError) -> ListenAddress {
        let endpoint = EngineEndpoint(
            session: session,
            roster: roster,
            feed: feed,
            ledger: ledger,
            identity: identity,
            machine: listener.machine
        )
        let brief = InlineResponses(executor: executor) { [count] request in
            count.isFew && endpoint.isBrief(request)
        }
        // Check write permission here, because standalone containers, images and exec do not go
        // through the session's commands.
        let gate = await session.writeGate
        let secured = try listener.address.isTCP ? tls?.context() : nil
        let bootstrap = ServerBootstrap(group: group)
            .serverChannelOption(ChannelOptions.backlog, value: 256)
            .childChannelOption(ChannelOptions.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { [count, limits, connections] channel in
                connections.add(channel)
                return channel.eventLoop.makeCompletedFuture {
                    if let secured {
                        let handler = try TLSHandler(secured)
                        try channel.pipeline.syncOperations.addHandler(handler)
                    }
                    try Connection.equip(channel, count, limits, brief: brief) { request in
                        if listener.isReadOnly, !request.isLook {
                            return .reply(.failure(.readOnly))
                        }
                        if !request.isLook, let rejection = gate.rejection {
                            return .reply(.failure(rejection))
                        }
                        return await endpoint.response(request)
                    }
                }
            }
        switch listener.address {
        case .unix(let path):
            let file = try SocketFile(path)
            files.append(file)
            channels.append(
                try await bound(listener.address) { try await file.bind(bootstrap) }
            )
            return listener.address
        case .tcp(let host, let port):
            let reusing = bootstrap.serverChannelOption(
                ChannelOptions.socketOption(.so_reuseaddr),
                value: 1
            )
            let channel = try await bound(listener.address) {
                try await reusing.bind(host: host, port: port).get()
            }
            channels.append(channel)
            return .tcp(host: host, port: channel.localAddress?.port ?? port)
        }
    }

    private func bound(
        _ address: ListenAddress,
        _ bind: () async throws -> any Channel
    ) async throws(ListenError) -> any Channel {
        do {
            return try await bind()
        } catch {
            throw .refused(address: address.description, reason: "\(error)")
        }
    }
}

extension APIRequest {
    /// Whether the request is read-only.
    fileprivate var isLook: Bool { ["GET", "HEAD"].contains(method) && !wantsUpgrade }
}

extension EngineError {
    fileprivate static let readOnly = EngineError(
        status: 403,
        message: """
            this endpoint is read-only: it does not allow changing the cluster or running \
            commands
            """
    )
}
