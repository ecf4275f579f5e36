import Basics
import Foundation
import Glibc
import ProgramKit
import SwarmModel
import Synchronization

/// A fake manager of an empty swarm, for the `docker` command to connect to.
///
/// It records create requests and runs no tasks. External objects are assumed to exist.
final class StandInEngine: Sendable {
    private let directory: ScratchDirectory
    private let socket: Int32
    private let requests = Mutex<[(path: String, body: JSONValue)]>([])

    private static let kinds = ["networks", "secrets", "configs", "services"]

    init() throws {
        directory = try ScratchDirectory("engine")
        socket = Glibc.socket(
            AF_UNIX,
            Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue),
            0
        )
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) {
            $0.copyBytes(from: "\(directory.path)/s".utf8)
        }
        let size = socklen_t(MemoryLayout<sockaddr_un>.size)
        let bound = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { bind(socket, $0, size) }
        }
        guard socket >= 0, bound == 0, listen(socket, 16) == 0 else {
            throw ProgramError("no socket: \(errno)")
        }
        let listener = socket
        Thread.detachNewThread { [weak self] in
            while case let client = accept(listener, nil, nil), client >= 0 {
                guard let engine = self else { return }
                Thread.detachNewThread { engine.serve(client) }
            }
        }
    }

    deinit {
        shutdown(socket, Int32(SHUT_RDWR))
        close(socket)
    }

    /// Deploys files as the stack `shop`.
    ///
    /// - Returns: Docker's requests, sorted by kind and name (`nil` if Docker rejected the files),
    ///   and Docker's output.
    func deploy(
        _ files: [String],
        _ environment: [String: String]
    ) async throws -> (sent: JSONValue?, said: String) {
        let deploy = ["stack", "deploy", "--detach", "--resolve-image", "never"]
        return try await docker(deploy + files.flatMap { ["-c", $0] } + ["shop"], environment)
    }

    func docker(_ arguments: [String], _ environment: [String: String] = [:]) async throws -> (
        sent: JSONValue?, said: String
    ) {
        requests.withLock { $0 = [] }
        let own = [
            "PATH": ProcessInfo.processInfo.environment["PATH"] ?? "",
            "DOCKER_HOST": "unix://\(directory.path)/s", "DOCKER_CONFIG": directory.path,
        ]
        let result = try await Command(
            ["docker"] + arguments,
            environment: environment.merging(own) { _, own in own }
        ).run()
        guard result.code == 0 else { return (nil, result.errors) }
        let sorted = requests.withLock { $0 }.sorted { Self.rank($0) < Self.rank($1) }
        let sent = sorted.map { request in
            JSONValue.object([
                .init(key: "POST", value: .string(request.path)),
                .init(key: "body", value: request.body),
            ])
        }
        return (.array(sent), result.errors)
    }

    private static func rank(_ request: (path: String, body: JSONValue)) -> (Int, String) {
        let kind = request.path.split(separator: "/").first.map(String.init) ?? ""
        return (kinds.firstIndex(of: kind) ?? 0, request.body["Name"]?.text ?? "")
    }

    // MARK: - HTTP

    private func serve(_ client: Int32) {
        defer { close(client) }
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 65_536)
        while true {
            while let (request, length) = Self.request(in: bytes) {
                bytes.removeFirst(length)
                let response = response(to: request)
                guard write(client, response, response.count) == response.count else { return }
            }
            let count = read(client, &chunk, chunk.count)
            guard count > 0 else { return }
            bytes += chunk[..<count]
        }
    }

    private struct Request {
        let method: String
        let path: String
        let query: [String: String]
        let body: [UInt8]
    }

    /// Returns the first request and its length in bytes, or `nil` if it is incomplete.
    private static func request(in bytes: [UInt8]) -> (Request, Int)? {
        let text = String(decoding: bytes, as: UTF8.self)
        guard let end = text.firstRange(of: "\r\n\r\n") else { return nil }
        let head = text[..<end.lowerBound]
        let lines = head.split(separator: "\r\n")
        let length = lines.first { $0.lowercased().hasPrefix("content-length:") }
            .flatMap { Int($0.dropFirst(15).drop { $0 == " " }) }
        let start = head.utf8.count + 4
        guard bytes.count >= start + (length ?? 0), let fields = lines.first?.split(separator: " "),
            let url = URLComponents(string: String(fields[1]))
        else { return nil }
        let parts = url.path.split(separator: "/").drop { $0.hasPrefix("v1.") }
        let request = Request(
            method: String(fields[0]),
            path: "/" + parts.joined(separator: "/"),
            query: Dictionary(
                (url.queryItems ?? []).map { ($0.name, $0.value ?? "") }
            ) { first, _ in first },
            body: Array(bytes[start..<start + (length ?? 0)])
        )
        return (request, start + (length ?? 0))
    }

    private func response(to request: Request) -> [UInt8] {
        let (status, value) = reply(to: request)
        let body = (try? OrderedJSON.compact(value)) ?? ""
        let head = """
            HTTP/1.1 \(status) -\r\nApi-Version: 1.50\r\nOstype: linux\r\n\
            Content-Type: application/json\r\nContent-Length: \(body.utf8.count)\r\n\r\n
            """
        return Array((head + (request.method == "HEAD" ? "" : body)).utf8)
    }

    private func reply(to request: Request) -> (Int, JSONValue) {
        let parts = request.path.split(separator: "/", maxSplits: 1).map(String.init)
        let (kind, name) = (parts.first ?? "", parts.count > 1 ? parts[1] : "")
        if request.method == "POST" {
            let body = (try? JSONValue(bytes: request.body)) ?? .null
            requests.withLock { $0.append((request.path, body)) }
            return (200, ["ID": .string("id-of-\(body["Name"]?.text ?? "")")])
        }
        switch kind {
        case "info": return (200, ["OSType": "linux", "Swarm": ["ControlAvailable": true]])
        case "networks" where !name.isEmpty:
            return (200, ["Name": .string(name), "Id": .string("id-of-\(name)"), "Scope": "swarm"])
        case _ where Self.kinds.contains(kind) && name.isEmpty:
            let filters = try? JSONValue(bytes: Array((request.query["filters"] ?? "{}").utf8))
            let names = filters?["name"]?.members.map(\.key) ?? []
            return (
                200,
                .array(names.map { ["ID": .string("id-of-\($0)"), "Spec": ["Name": .string($0)]] })
            )
        case _ where Self.kinds.contains(kind): return (404, ["message": "there is no such thing"])
        default: return (200, [:])
        }
    }
}
