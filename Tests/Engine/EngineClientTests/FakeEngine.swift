import ClusterSession
import Foundation
import NIOCore
import NIOPosix
import SwarmModel
import Synchronization

@testable import EngineClient

/// A scriptable fake engine that listens on its own socket.
///
/// By default, it acts as the manager of the swarm in the fixtures.
final class FakeEngine: Sendable {
    struct Call: Sendable {
        let method: String
        /// The path including the API version, without the query.
        let path: String
        let query: [String: String]
        let body: JSONValue?

        /// The path without the API version.
        var location: String {
            guard path.hasPrefix("/v1.") else { return path }
            return "/" + path.split(separator: "/").dropFirst().joined(separator: "/")
        }
        var version: String? { path.hasPrefix("/v1.") ? "\(path.split(separator: "/")[0])" : nil }
    }

    enum Response: Sendable {
        case json(String, status: Int = 200)
        /// A stream that stays open until ``cutStreams()``.
        case stream([UInt8])
        /// A stream that ends.
        case whole([UInt8])
        /// The connection closes without a response.
        case cut
        /// The engine accepts the request and never responds.
        case silence
    }

    typealias Script = @Sendable (Call) -> Response?

    struct State {
        var versions = (newest: "1.52", oldest: "1.44")
        var calls: [Call] = []
        var streams: [any Channel] = []
        var connections: [any Channel] = []
        var script: Script
    }

    let state: Mutex<State>
    let socket: String
    private let directory: String
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let listener = Mutex<(any Channel)?>(nil)

    static func start(_ script: @escaping Script = { _ in nil }) async throws -> FakeEngine {
        let engine = FakeEngine(script)
        try await engine.listen()
        return engine
    }

    private init(_ script: @escaping Script) {
        state = Mutex(State(script: script))
        directory = PrivateDirectory.make(for: "fake") ?? "/tmp"
        socket = directory + "/engine.sock"
    }

    var target: EngineTarget { EngineTarget(address: .socket(path: socket), name: "fake") }
    var calls: [Call] { state.withLock { $0.calls } }

    func calls(_ method: String, _ location: String) -> [Call] {
        calls.filter { $0.method == method && $0.location == location }
    }

    func listen() async throws {
        let channel =
            try await bootstrap
            .bind(unixDomainSocketPath: socket, cleanupExistingSocketFile: true).get()
        listener.withLock { $0 = channel }
    }

    /// Also listens on TCP until ``stop()``, and returns the port.
    func listen(on host: String, port: Int = 0) async throws -> Int {
        try await bootstrap.bind(host: host, port: port).get().localAddress?.port ?? port
    }

    private var bootstrap: ServerBootstrap {
        ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: 256)
            .childChannelInitializer { [self] channel in
                state.withLock { $0.connections.append(channel) }
                return channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(FakeConnection(engine: self))
                }
            }
    }

    /// Stops accepting connections and closes the open ones.
    func goAway() async {
        let channel = listener.withLock { $0 }
        try? await channel?.close()
        let open = state.withLock { state in
            defer { (state.streams, state.connections) = ([], []) }
            return state.connections
        }
        for connection in open { connection.close(promise: nil) }
    }

    func stop() async {
        await goAway()
        try? await group.shutdownGracefully()
        try? FileManager.default.removeItem(atPath: directory)
    }

    func cutStreams() {
        let streams = state.withLock { state in
            defer { state.streams = [] }
            return state.streams
        }
        for stream in streams { stream.close(promise: nil) }
    }

    fileprivate func response(_ call: Call) -> (Response, version: String) {
        let (script, versions) = state.withLock { state in
            state.calls.append(call)
            return (state.script, state.versions)
        }
        return (script(call) ?? Self.usual(call, versions), versions.newest)
    }

    fileprivate func add(_ stream: any Channel) { state.withLock { $0.streams.append(stream) } }

    private static func usual(_ call: Call, _ versions: (newest: String, oldest: String))
        -> Response
    {
        func fixture(_ name: String) -> Response {
            .json(String(decoding: (try? Fixture.bytes(name)) ?? [], as: UTF8.self))
        }
        return switch call.location {
        case "/_ping": .json("OK")
        case "/version":
            .json(#"{"ApiVersion":"\#(versions.newest)","MinAPIVersion":"\#(versions.oldest)"}"#)
        case "/info":
            .json(
                #"{"ServerVersion":"29.0.0","Swarm":{"NodeID":"","LocalNodeState":"active","#
                    + #""ControlAvailable":true}}"#
            )
        case "/swarm": fixture("swarm")
        case "/nodes": fixture("nodes")
        case "/services": fixture("services")
        case "/tasks": fixture("tasks")
        case "/volumes": .json(#"{"Volumes":[]}"#)
        case "/events": .stream([])
        default: .json("[]")
        }
    }
}

/// Handles one connection, whose requests arrive sequentially.
private final class FakeConnection: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let engine: FakeEngine
    private var waiting: [UInt8] = []

    init(engine: FakeEngine) { self.engine = engine }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        waiting += unwrapInboundIn(data).readableBytesView
        guard let end = waiting.firstRange(of: Array("\r\n\r\n".utf8)) else { return }
        let head = String(decoding: waiting[..<end.lowerBound], as: UTF8.self)
            .split(separator: "\r\n")
        let length = head.first { $0.lowercased().hasPrefix("content-length:") }
            .flatMap { Int($0.split(separator: " ").last ?? "") }
        let body = waiting[end.upperBound...]
        guard body.count >= length ?? 0 else { return }
        waiting = []
        let line = head[0].split(separator: " ")
        let call = Self.call(String(line[0]), String(line[1]), Array(body))
        let (result, version) = engine.response(call)
        write(result, "Api-Version: \(version)\r\n", context)
    }

    private static func call(_ method: String, _ target: String, _ body: [UInt8]) -> FakeEngine.Call
    {
        let parts = URLComponents(string: target)
        let query = (parts?.queryItems ?? []).map { ($0.name, $0.value ?? "") }
        return FakeEngine.Call(
            method: method,
            path: parts?.path ?? target,
            query: Dictionary(query) { first, _ in first },
            body: body.isEmpty ? nil : try? JSONValue(bytes: body)
        )
    }

    private func write(
        _ result: FakeEngine.Response,
        _ header: String,
        _ context: ChannelHandlerContext
    ) {
        func send(_ text: String, _ bytes: [UInt8] = []) {
            let buffer = ByteBuffer(bytes: Array(text.utf8) + bytes)
            context.writeAndFlush(wrapOutboundOut(buffer), promise: nil)
        }
        let chunked = "HTTP/1.1 200 OK\r\n\(header)Transfer-Encoding: chunked\r\n\r\n"
        func chunk(_ bytes: [UInt8]) -> [UInt8] {
            bytes.isEmpty
                ? [] : Array("\(String(bytes.count, radix: 16))\r\n".utf8) + bytes + [13, 10]
        }
        switch result {
        case .json(let text, let status):
            send(
                "HTTP/1.1 \(status) Some\r\n\(header)Content-Type: application/json\r\n"
                    + "Content-Length: \(text.utf8.count)\r\n\r\n\(text)"
            )
        case .stream(let bytes):
            engine.add(context.channel)
            send(chunked, chunk(bytes))
        case .whole(let bytes): send(chunked, chunk(bytes) + Array("0\r\n\r\n".utf8))
        case .cut: context.close(promise: nil)
        case .silence: break
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
