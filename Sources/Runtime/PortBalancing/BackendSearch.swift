import Glibc
import NIOCore
import NIOPosix

/// Finds a backend that accepts a client's connection and connects the two.
///
/// Backends that refuse are skipped, so the client sees no error as long as any backend accepts
/// connections. All work runs on the client's event loop.
final class BackendSearch {
    /// The connect timeout.
    ///
    /// It is short because the local kernel accepts the connection.
    private static let connectTime = TimeAmount.milliseconds(500)
    /// The delay before the backends are tried again after all have refused.
    ///
    /// There is no notification when a process starts listening.
    private static let pause = TimeAmount.milliseconds(50)

    private let client: RelaySide
    private let round: BackendSelector
    private let eventLoop: any EventLoop
    private let deadline: NIODeadline
    private var tried: [PortTable.Backend] = []

    private init(
        _ client: RelaySide,
        _ round: BackendSelector,
        _ eventLoop: any EventLoop,
        timeout: TimeAmount
    ) {
        self.client = client
        self.round = round
        self.eventLoop = eventLoop
        deadline = .now() + timeout
    }

    /// Takes over a client's new channel before it is registered.
    static func begin(
        for channel: any Channel,
        in round: BackendSelector,
        timeout: TimeAmount
    ) throws {
        try channel.syncOptions?.setOption(.autoRead, value: false)
        let client = RelaySide()
        try channel.pipeline.syncOperations.addHandler(client)
        BackendSearch(client, round, channel.eventLoop, timeout: timeout).proceed()
    }

    private func proceed() {
        guard client.isOpen else { return }
        guard let entry = round.next(besides: tried) else { return wait() }
        ClientBootstrap(group: eventLoop)
            .channelOption(.autoRead, value: false)
            .channelOption(.allowRemoteHalfClosure, value: true)
            // A container and its address can disappear silently. Without keepalives, its clients
            // would wait forever.
            .channelOption(.socketOption(.so_keepalive), value: 1)
            .channelOption(.tcpOption(.init(rawValue: TCP_KEEPIDLE)), value: 10)
            .channelOption(.tcpOption(.init(rawValue: TCP_KEEPINTVL)), value: 2)
            .connectTimeout(Self.connectTime)
            .connect(to: entry.address)
            .assumeIsolated()
            .whenComplete { result in
                if case .success(let channel) = result, self.join(channel) {
                    return self.round.accepted(entry)
                }
                self.round.refused(entry)
                self.tried.append(entry.backend)
                self.proceed()
            }
    }

    private func join(_ channel: any Channel) -> Bool {
        guard client.isOpen else {
            channel.close(promise: nil)
            return true
        }
        let backend = RelaySide()
        guard channel.isActive,
            (try? channel.pipeline.syncOperations.addHandler(backend)) != nil
        else { return false }
        client.join(backend)
        return true
    }

    private func wait() {
        guard .now() < deadline else { return client.end(.all) }
        tried = []
        eventLoop.assumeIsolated().scheduleTask(in: Self.pause) { self.proceed() }
    }
}
