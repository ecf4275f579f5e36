package import NIOCore
import NIOPosix
import SwarmModel
import Synchronization

/// Keeps ports on this host open, regardless of which backends serve them.
package final class OpenPorts: Sendable {
    package enum State: Hashable, Sendable {
        case open
        /// The port cannot be opened yet, and is retried until it is free.
        ///
        /// The value is the reason, shown to the user.
        case refused(String)
    }

    /// Sets up a new connection on its event loop, before any data is read.
    ///
    /// UDP has no connections, so the port's own channel is passed.
    package typealias Reception = @Sendable (ListeningPort, any Channel) throws -> Void

    /// The default listen addresses, which are reachable only from this host.
    package static let loopback = ["127.0.0.1", "::1"]

    private struct ProxySocket {
        let task: Task<Void, Never>
        var isDesired = true
    }

    private let proxies = Mutex<[ListeningPort: ProxySocket]>([:])
    private let addresses: [String]
    private let report: @Sendable (ListeningPort, State) -> Void
    private let receive: Reception

    /// - Parameters:
    ///   - addresses: the addresses to listen on. An address that this host does not have is
    ///     skipped.
    ///   - report: called when a port is opened or cannot be opened yet.
    ///   - receive: takes over each new connection.
    package init(
        at addresses: [String] = OpenPorts.loopback,
        report: @escaping @Sendable (ListeningPort, State) -> Void,
        receive: @escaping Reception
    ) {
        self.addresses = addresses
        self.report = report
        self.receive = receive
    }

    /// Opens the ports that are new and closes the ports that are no longer listed.
    package func keep(_ ports: Set<ListeningPort>) {
        proxies.withLock { proxies in
            for (port, proxy) in proxies where proxy.isDesired && !ports.contains(port) {
                proxy.task.cancel()
                proxies[port]?.isDesired = false
            }
            for port in ports where proxies[port]?.isDesired != true {
                let former = proxies[port]?.task
                let listener = PortListener(port: port, addresses: addresses, receive: receive)
                let task = Task { [report] in
                    // The previous listener holds the port until it finishes.
                    await former?.value
                    await listener.run { report(port, $0) }
                }
                proxies[port] = ProxySocket(task: task)
            }
        }
    }

    /// Closes all ports and waits for them to close.
    ///
    /// Existing connections continue.
    package func close() async {
        keep([])
        for task in proxies.withLock({ $0.values.map(\.task) }) { await task.value }
    }
}

/// Listens on one port as soon as it is free.
private struct PortListener: Sendable {
    /// The delay before trying again to open the port.
    ///
    /// The kernel sends no notification when a port becomes free.
    private static let pause = Duration.milliseconds(500)

    let port: ListeningPort
    let addresses: [String]
    let receive: OpenPorts.Reception

    /// Runs until the calling task is canceled.
    func run(_ report: (OpenPorts.State) -> Void) async {
        var last: OpenPorts.State?
        while !Task.isCancelled {
            let state: OpenPorts.State
            let (channels, rejection) = await open()
            if let rejection {
                state = .refused(rejection)
            } else {
                state = .open
            }
            if state != last, !Task.isCancelled { report(state) }
            last = state
            await withTaskCancellationHandler {
                for channel in channels { try? await channel.closeFuture.get() }
            } onCancel: {
                for channel in channels { channel.close(promise: nil) }
            }
            if !Task.isCancelled { try? await Task.sleep(for: Self.pause) }
        }
    }

    /// Listens on all addresses, or on none and returns the reason.
    private func open() async -> (channels: [any Channel], rejection: String?) {
        var channels: [any Channel] = []
        var rejection: String?
        for address in addresses {
            do {
                let location = try SocketAddress(ipAddress: address, port: Int(port.number))
                channels.append(try await bind(to: location))
            } catch {
                let problem = PortProblem(error)
                if problem == .noSuchAddress, addresses.count > 1 { continue }
                rejection = problem.text(for: port)
                break
            }
        }
        if rejection == nil, channels.isEmpty {
            rejection = PortProblem.noSuchAddress.text(for: port)
        }
        if rejection != nil {
            for channel in channels { try? await channel.close() }
            channels = []
        }
        return (channels, rejection)
    }

    private func bind(to address: SocketAddress) async throws -> any Channel {
        let equip: @Sendable (any Channel) -> EventLoopFuture<Void> = { [port, receive] channel in
            channel.eventLoop.makeCompletedFuture { try receive(port, channel) }
        }
        if port.transport == .udp {
            return try await DatagramBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .channelOption(.recvAllocator, value: DatagramRelay.wholeDatagrams)
                .channelInitializer(equip)
                .bind(to: address).get()
        }
        return try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.backlog, value: 1_024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelInitializer(equip)
            .bind(to: address).get()
    }
}
