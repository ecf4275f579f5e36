import Glibc
import NIOCore
import NIOPosix

/// Finds the backend that takes one client's connection, and joins the two.
///
/// Who refuses is passed over, so that a client learns of no trouble while anybody takes
/// connections.
/// All of it happens on the client's event loop.
final class BackendSearch {
    /// What a backend may take to accept: the kernel does that, on this machine.
    private static let connectTime = TimeAmount.milliseconds(500)
    /// Nothing tells when a process begins to listen.
    private static let pause = TimeAmount.milliseconds(50)

    private let client: RelaySide
    private let round: BackendRound
    private let eventLoop: any EventLoop
    private let deadline: NIODeadline
    private var tried: [PortTable.Backend] = []

    private init(
        _ client: RelaySide,
        _ round: BackendRound,
        _ eventLoop: any EventLoop,
        patience: TimeAmount
    ) {
        self.client = client
        self.round = round
        self.eventLoop = eventLoop
        deadline = .now() + patience
    }

    /// Takes a client's new channel over, before it is registered.
    static func begin(
        for channel: any Channel,
        in round: BackendRound,
        patience: TimeAmount
    ) throws {
        try channel.syncOptions?.setOption(.autoRead, value: false)
        let client = RelaySide()
        try channel.pipeline.syncOperations.addHandler(client)
        BackendSearch(client, round, channel.eventLoop, patience: patience).goOn()
    }

    private func goOn() {
        guard client.isOpen else { return }
        guard let entry = round.next(besides: tried) else { return wait() }
        ClientBootstrap(group: eventLoop)
            .channelOption(.autoRead, value: false)
            .channelOption(.allowRemoteHalfClosure, value: true)
            // A container may vanish with its address and say nothing: its clients would wait for ever.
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
                self.goOn()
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
        eventLoop.assumeIsolated().scheduleTask(in: Self.pause) { self.goOn() }
    }
}
