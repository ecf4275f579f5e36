import NIOCore
import NIOHTTP1
import NIOPosix
import TLS

/// The transport for connections to an engine.
struct EngineTransport: Sendable {
    enum Location {
        case socket(path: String)
        case host(String, port: Int)
    }

    struct Security {
        let context: TLSContext
        /// The host name that the certificate must match.
        let host: String
    }

    let location: Location
    /// The TLS settings, or `nil` for connections without TLS.
    let security: Security?

    var proxy: HTTPProxy?

    /// The proxy that receives the requests themselves, because they are not encrypted.
    private var forwarder: HTTPProxy? { security == nil ? proxy : nil }

    /// Returns a connection pool for requests that have passed ``addressed(_:)``.
    func httpConnections(retries: Bool = true) -> HTTPConnections {
        HTTPConnections(retries: retries) { prepare in
            guard let forwarder else { return try await connect(prepare) }
            return try await connect(to: forwarder, prepare)
        }
    }

    /// Returns a request in the form that the next hop expects.
    func addressed(_ head: HTTPRequestHead) -> HTTPRequestHead {
        guard let forwarder else { return head }
        var head = head
        head.uri = "http://\(head.headers.first(name: "Host") ?? "")\(head.uri)"
        if let login = forwarder.authorization {
            head.headers.add(name: "Proxy-Authorization", value: login)
        }
        return head
    }

    /// Opens a connection and lets `prepare` add handlers to its pipeline.
    ///
    /// Without TLS, it bypasses the proxy, as the docker CLI does for a raw stream.
    func connect(
        _ prepare: @escaping @Sendable (any Channel) throws -> Void
    ) async throws -> any Channel {
        switch location {
        case .socket(let path):
            return try await bootstrap(prepare).connect(unixDomainSocketPath: path).get()
        case .host(let host, let port):
            guard let proxy, security != nil else {
                return try await bootstrap(prepare).connect(host: host, port: port).get()
            }
            return try await connect(to: proxy) { channel in
                try channel.pipeline.syncOperations.addHandler(
                    ProxyTunnel(through: proxy, to: host, port: port),
                    position: .first
                )
                try prepare(channel)
            }
        }
    }

    private func connect(
        to proxy: HTTPProxy,
        _ prepare: @escaping @Sendable (any Channel) throws -> Void
    )
        async throws -> any Channel
    {
        do {
            return try await bootstrap(prepare).connect(host: proxy.host, port: proxy.port).get()
        } catch {
            let reason = EngineConnection.text(for: error)
            throw HTTPProxy.ProxyError(
                description: "cannot connect to the proxy \(proxy.host):\(proxy.port): \(reason)"
            )
        }
    }

    private func bootstrap(_ prepare: @escaping @Sendable (any Channel) throws -> Void)
        -> ClientBootstrap
    {
        ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connectTimeout(.seconds(5))
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    if let security {
                        try channel.pipeline.syncOperations.addHandler(
                            TLSHandler(security.context, host: security.host)
                        )
                    }
                    try prepare(channel)
                }
            }
    }
}
