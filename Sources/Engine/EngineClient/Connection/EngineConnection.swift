import Glibc
import Basics
package import ClusterSession
import NIOCore
import NIOHTTP1
import NIOPosix
package import SwarmModel
import TLS

/// A connection to one engine, which sends requests and opens streams without interpreting them.
package struct EngineConnection: Sendable {
    /// Throws if the engine at the other end is not the expected one.
    package typealias IdentityCheck = @Sendable (EngineConnection) async throws(EngineError) -> Void

    static let timeout = TimeAmount.seconds(30)
    private static let quickTimeout = TimeAmount.seconds(5)
    /// The maximum size of a response.
    private static let largestResponse = 512 << 20

    package let target: EngineTarget
    private let calls: HTTPConnections
    let relay: SSHRelay?
    /// The socket or TCP transport to the engine, which exec and attach streams also use.
    let transport: EngineTransport
    /// Tracks when the connection was last used.
    ///
    /// All copies of the connection share it.
    let use = ConnectionUse()
    private(set) var version = EngineVersion.oldest
    /// The timeout for ordinary requests.
    ///
    /// A manager without a leader takes 20 s to respond.
    var limit = Self.timeout
    package var writeGate = WriteGate.open
    package var identityCheck: IdentityCheck?

    /// Connects to the engine and negotiates an API version.
    ///
    /// - Throws: ``AttachError`` with a user-facing message.
    /// - Parameters:
    ///   - target: the engine.
    ///   - isQuick: whether requests time out after a few seconds.
    /// - Returns: the connection.
    package static func open(
        _ target: EngineTarget,
        isQuick: Bool = false
    ) async throws(AttachError) -> Self {
        let lock = isQuick ? await LoginRecord(of: target)?.lock() : nil
        defer { if let lock { Glibc.close(lock) } }
        var connection = try EngineConnection(target)
        if isQuick { connection.limit = quickTimeout }
        do throws(AttachError) {
            try await connection.negotiate()
        } catch {
            await connection.close()
            throw error
        }
        return connection
    }

    private init(_ target: EngineTarget) throws(AttachError) {
        self.target = target
        var relay: SSHRelay?
        let location: EngineTransport.Location
        var security: EngineTransport.Security?
        var proxy: HTTPProxy?
        switch target.address {
        case .socket(let path): location = .socket(path: path)
        case .tcp(let address, let port, _):
            let host = address.filter { $0 != "[" && $0 != "]" }
            location = .host(host, port: port)
            do { proxy = try HTTPProxy(for: host, port: port, isSecure: target.tls != nil) } catch {
                throw .unreachable("\(target.address)", error.description)
            }
            security = try target.tls.map { material throws(AttachError) in
                .init(context: try Self.context(material, target), host: host)
            }
        case .ssh(let destination):
            let own = try SSHRelay.start(to: destination, environment: target.environment)
            location = .socket(path: own.socket)
            relay = own
        }
        self.relay = relay
        transport = EngineTransport(location: location, security: security, proxy: proxy)
        calls = transport.httpConnections()
    }

    private static func context(
        _ tls: TLSMaterial,
        _ target: EngineTarget
    ) throws(AttachError) -> TLSContext {
        do throws(TLSError) {
            return try TLSContext(
                .client(verifies: tls.verifies),
                authority: tls.authority,
                certificate: tls.certificate,
                key: tls.key
            )
        } catch {
            let message = text(for: error) + ". " + target.certificateAdvice
            throw .refusedCertificate("\(target.address)", message)
        }
    }

    /// Negotiates the API version, which may change if the engine is replaced.
    ///
    /// - Source: `/_ping` is unversioned and returns the newest version. Only `/version` returns
    ///   the oldest (moby: daemon/server/middleware/version.go).
    mutating func negotiate() async throws(AttachError) {
        let address = "\(target.address)"
        let response: HTTPReply
        do {
            response = try await ask("/_ping")
            _ = try await response.bytes(atMost: 1 << 16)
        } catch {
            throw failure(for: error)
        }
        guard let offered = response.headers.first(name: "Api-Version") else {
            if response.status == 400 { throw .needsCertificate(address) }
            if response.status == 401 {
                throw .unreachable(
                    address,
                    "a proxy requires authentication: set its header in DOCKER_CUSTOM_HEADERS"
                )
            }
            throw .noEngine(address, "the response has no API version")
        }
        guard let newest = EngineVersion(offered) else {
            throw .noEngine(address, "invalid API version \(offered)")
        }
        let oldest = newest > .newest ? await oldestVersion() : nil
        guard let common = EngineVersion.common(newest: newest, oldest: oldest) else {
            throw .tooOld(address, offered)
        }
        version = common
    }

    private func oldestVersion() async -> EngineVersion? {
        guard let bytes = try? await ask("/version").bytes(atMost: 1 << 20),
            let tree = try? JSONValue(bytes: bytes)
        else { return nil }
        return tree["MinAPIVersion"]?.text.flatMap { EngineVersion($0) }
    }

    private func ask(_ path: String) async throws -> HTTPReply {
        let timeout = min(limit, .seconds(10))
        return try await timed(head(.GET, path), body: nil, timeout: timeout)
    }

    private func timed(
        _ head: HTTPRequestHead,
        body: [UInt8]?,
        timeout: TimeAmount?,
        reuses: Bool = true
    ) async throws
        -> HTTPReply
    {
        let start = ContinuousClock.now
        let response = try await calls.send(head, body: body, timeout: timeout, reuses: reuses)
        use.note(responseTime: .now - start)
        return response
    }

    /// How many requests to send at once.
    ///
    /// On a fast link, one at a time keeps their order and spares the managers. Over SSH, each
    /// request needs one of the ten sessions that sshd allows by default.
    var concurrentRequests: Int { use.latency < .milliseconds(20) ? 1 : relay == nil ? 24 : 3 }

    /// A user-facing warning about this engine, or `nil`.
    var caution: String? {
        guard version > .newest else { return nil }
        return
            "the engine requires API version \(version) or later, but skep supports up to "
            + "\(EngineVersion.newest): upgrade skep before you make changes"
    }

    /// A copy of the connection whose requests time out after a few seconds.
    package var quick: EngineConnection {
        var other = self
        other.limit = min(limit, Self.quickTimeout)
        return other
    }

    /// The time of the last use, or `nil` while the connection is in use.
    package var idleSince: ContinuousClock.Instant? { calls.isBusy ? nil : use.idleSince }

    var isConnected: Bool { calls.isConnected }

    /// Resets the idle time before the connection is used.
    package func keepOpen() { use.note(hasFailed: false) }

    /// Whether the last request got no response.
    package var hasFailed: Bool { use.hasFailed }

    /// Sets the timeout for subsequent requests.
    package mutating func setTimeout(_ time: Duration) {
        limit = .nanoseconds(Int64(time / .nanoseconds(1)))
    }

    /// Runs a line in a shell on the engine's host, or returns `nil` if the connection has none.
    package func shellOutput(of line: String, within timeout: Duration) async -> String? {
        await relay?.output(of: line, within: timeout)
    }

    package func close() async {
        await calls.close()
        relay?.close()
    }
}

// MARK: - Raw connections

extension EngineConnection {
    private var pathPrefix: String {
        if case .tcp(_, _, let path) = target.address { return path }
        return ""
    }

    /// Returns the head and body of a request that upgrades its connection to a raw stream.
    func upgradeHead(_ request: EngineRequest) throws -> [UInt8] {
        let body = try request.body.map { Array(try OrderedJSON.compact($0).utf8) } ?? []
        let head = directHead(
            request,
            [
                "Connection": "Upgrade", "Upgrade": "tcp", "Content-Type": "application/json",
                "Content-Length": "\(body.count)",
            ]
        )
        let start = "\(head.method.rawValue) \(head.uri) HTTP/1.1"
        let lines = [start] + head.headers.map { "\($0.name): \($0.value)" } + ["", ""]
        return lines.joined(separator: "\r\n").utf8 + body
    }

    /// Returns the head of a request that has its own connection, which bypasses an HTTP proxy.
    func directHead(_ request: EngineRequest, _ more: HTTPHeaders) -> HTTPRequestHead {
        var headers: HTTPHeaders = ["Host": "docker"]
        headers.add(contentsOf: commonHeaders)
        headers.add(contentsOf: more)
        let uri = "\(pathPrefix)/v\(version)\(request.target)"
        return HTTPRequestHead(
            version: .http1_1,
            method: HTTPMethod(rawValue: request.method.rawValue),
            uri: uri,
            headers: headers
        )
    }
}

// MARK: - Requests

extension EngineConnection {
    /// Sends a request and returns the complete response body.
    ///
    /// - Throws: ``EngineError`` with the engine's error, or with status 0 if the engine is
    ///   unreachable.
    package func send(_ request: EngineRequest) async throws(EngineError) -> [UInt8] {
        do throws(DeliveryError) { return try await deliver(request) } catch { throw error.error }
    }

    /// Like ``send(_:)``, but the error also indicates whether the request may have been applied.
    func deliver(_ request: EngineRequest) async throws(DeliveryError) -> [UInt8] {
        do throws(EngineError) { try await admit(request) } catch {
            throw DeliveryError(error: error, leavesDoubt: false)
        }
        do {
            let response = try await send(request, timeout: limit)
            let bytes = try await response.bytes(atMost: Self.largestResponse)
            use.note(hasFailed: false)
            guard (200..<400).contains(response.status) else {
                throw Self.rejection(response.status, bytes, of: request)
            }
            return bytes
        } catch let rejection as EngineError {
            throw DeliveryError(error: rejection, leavesDoubt: rejection.isLossOfLeader)
        } catch {
            use.note(hasFailed: !(error is CancellationError))
            let message = "the engine at \(target.address) is unreachable: \(text(for: error))"
            throw DeliveryError(
                error: EngineError(status: 0, message: message),
                leavesDoubt: !Self.isUnsent(error)
            )
        }
    }

    /// Whether reads share a connection, because each new one starts `docker` on the SSH host.
    var pipelines: Bool { relay != nil }

    /// Sends reads without waiting for their responses, and returns `nil` unless all succeed.
    ///
    /// - Source: the engine responds in order (RFC 9112, 9.3.2; Go: net/http, `backgroundRead`).
    func sendPipelined(_ requests: [EngineRequest]) async -> [[UInt8]]? {
        guard pipelines, requests.allSatisfy({ $0.method == .get && $0.credentials == nil })
        else { return nil }
        let heads = requests.map { head(.GET, "/v\(version)\($0.target)") }
        let bodies = await calls.bodies(of: heads, timeout: limit, atMost: Self.largestResponse)
        if bodies != nil { use.note(hasFailed: false) }
        return bodies
    }

    /// Opens a byte stream that stays open until either side closes it.
    ///
    /// A stream that is not urgent leaves the open SSH session to the next request.
    ///
    /// - Throws: ``EngineError`` as ``send(_:)`` does.
    package func stream(_ request: EngineRequest, isUrgent: Bool = true) async throws(EngineError)
        -> EngineStream
    {
        try await admit(request)
        do {
            // Streams may be idle for hours.
            let response = try await send(request, timeout: nil, reuses: isUrgent || !pipelines)
            guard (200..<300).contains(response.status) else {
                throw Self.rejection(
                    response.status,
                    try await response.bytes(atMost: 1 << 20),
                    of: request
                )
            }
            return EngineStream(reply: response)
        } catch let rejection as EngineError {
            throw rejection
        } catch {
            use.note(hasFailed: !(error is CancellationError))
            throw EngineError(status: 0, message: text(for: error))
        }
    }

    private func send(
        _ request: EngineRequest,
        timeout: TimeAmount?,
        reuses: Bool = true
    ) async throws -> HTTPReply {
        let method = HTTPMethod(rawValue: request.method.rawValue)
        var head = head(method, "/v\(version)\(request.target)")
        if let credentials = request.credentials {
            head.headers.add(name: RegistryCredentials.headerName, value: credentials.header)
        }
        var body = request.method == .post ? [UInt8]() : nil
        if let value = request.body {
            head.headers.add(name: "Content-Type", value: "application/json")
            body = Array(try OrderedJSON.compact(value).utf8)
        } else if let archive = request.archive {
            head.headers.add(name: "Content-Type", value: "application/x-tar")
            body = archive
        }
        if let body { head.headers.add(name: "Content-Length", value: "\(body.count)") }
        return try await timed(head, body: body, timeout: timeout, reuses: reuses)
    }

    /// The value of the Host header, which is a placeholder for a socket because engines reject a
    /// path there.
    private var hostHeader: String {
        if case .tcp(let host, let port, _) = target.address { return "\(host):\(port)" }
        return "docker"
    }

    /// The header that selects a simulated machine when one skep process serves several engines.
    private static let machineHeader = "Skep-Node"

    private var commonHeaders: HTTPHeaders {
        var headers: HTTPHeaders = ["User-Agent": "skep"]
        if let machine = target.machine { headers.add(name: Self.machineHeader, value: machine) }
        for (name, value) in target.headers { headers.add(name: name, value: value) }
        return headers
    }

    private func head(_ method: HTTPMethod, _ path: String) -> HTTPRequestHead {
        var headers: HTTPHeaders = ["Host": hostHeader]
        headers.add(contentsOf: commonHeaders)
        return transport.addressed(
            HTTPRequestHead(
                version: .http1_1,
                method: method,
                uri: pathPrefix + path,
                headers: headers
            )
        )
    }
}

/// The body of a streaming response.
package struct EngineStream: AsyncSequence, Sendable {
    fileprivate let reply: HTTPReply

    package var status: Int { reply.status }

    /// The response headers, keyed by lowercase name.
    package var headers: [String: String] {
        Dictionary(reply.headers.map { ($0.name.lowercased(), $0.value) }) { first, _ in first }
    }

    package struct Iterator: AsyncIteratorProtocol {
        fileprivate var pieces: HTTPReply.Body.AsyncIterator

        package mutating func next() async throws -> [UInt8]? {
            try await pieces.next().map { Array($0.readableBytesView) }
        }
    }

    package func makeAsyncIterator() -> Iterator {
        Iterator(pieces: reply.body.makeAsyncIterator())
    }
}
