import Foundation
import Synchronization

/// Forwards connections to an engine, and injects the faults that files in its directory request.
///
/// The faults are files so that a shell can reproduce them:
///
/// - `pause-at` contains a number of writes. After that many writes to services or nodes, the
///   relay sends SIGSTOP to the client before it gets the response, and renames the file to
///   `paused`.
/// - `slow-link` delays each request.
/// - `registry-down` fails digest lookups on a simulated cluster.
final class EngineRelay: Sendable {
    let path: String
    private let directory: String
    private let engine: String
    /// Whether to present the engine as a real one with a registry, so that images get digests.
    private let standsInForRegistry: Bool
    private let listener: BlockingSocket
    private let writes = Mutex(0)

    init(to engine: String, in directory: String, standsInForRegistry: Bool) throws {
        self.engine = engine
        self.directory = directory
        self.standsInForRegistry = standsInForRegistry
        path = directory + "/relay.sock"
        listener = try BlockingSocket(listeningAt: path)
        listener.serve { [self] in forward($0) }
    }

    /// The number of accepted writes to services and nodes.
    var writeCount: Int { writes.withLock { $0 } }
    var hasPausedClient: Bool { exists("paused") }

    func stop() { listener.shutDown() }

    private func exists(_ name: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(directory)/\(name)")
    }

    private final class Exchange: Sendable {
        let isWrite = Atomic(false)
    }

    private func forward(_ client: BlockingSocket) {
        guard let server = try? BlockingSocket(connectingTo: engine) else { return }
        let exchange = Exchange()
        Thread.detachNewThread { [self] in
            while let response = server.receive() {
                let isWrite = exchange.isWrite.exchange(false, ordering: .relaxed)
                if isWrite, response.starts(with: "HTTP/1.1 2".utf8) { countWrite(of: client) }
                client.send(standsInForRegistry ? Self.disguised(response) : response)
            }
            client.shutDown()
        }
        while let request = client.receive() {
            // Clients wait for each response, so a request line always starts a chunk.
            let line = String(decoding: request.prefix { $0 != UInt8(ascii: "\r") }, as: UTF8.self)
            if line.hasSuffix(" HTTP/1.1"), exists("slow-link") {
                Thread.sleep(forTimeInterval: 0.1)
            }
            if standsInForRegistry,
                let lookup = line.prefixMatch(of: #/GET \S*/distribution/(\S+)/json/#)
            {
                client.send(registryResponse(for: lookup.1))
                continue
            }
            if line.starts(with: #/(POST|DELETE) (/v[\d.]+)?/(services|nodes)//#) {
                exchange.isWrite.store(true, ordering: .relaxed)
            }
            server.send(request)
        }
        server.finishSending()
    }

    private func countWrite(of client: BlockingSocket) {
        writes.withLock { count in
            count += 1
            let file = directory + "/pause-at"
            guard let text = try? String(contentsOfFile: file, encoding: .utf8),
                let left = Int(text.filter(\.isNumber))
            else { return }
            if left > 1 {
                try? Data("\(left - 1)".utf8).write(to: URL(filePath: file))
            } else if let process = client.peer {
                kill(process, SIGSTOP)
                rename(file, directory + "/paused")
            }
        }
    }

    /// Changes the engine's version, because skep resolves no digests on a simulated cluster.
    private static func disguised(_ response: Data) -> Data {
        var response = response
        // The replacement has the same length, so the Content-Length header stays valid.
        while let range = response.range(of: Data(#"-simulated""#.utf8)) {
            response.replaceSubrange(range, with: Data(#"-stand-in0""#.utf8))
        }
        return response
    }

    private func registryResponse(for image: Substring) -> Data {
        guard !exists("registry-down") else {
            return Self.response(status: 500, #"{"message": "connection refused"}"#)
        }
        let name = image.prefix { $0 != "@" }.utf8.suffix(32)
        let digits = name.map { String(format: "%02x", $0) }.joined()
        let digest = String(repeating: "0", count: 64 - digits.count) + digits
        // The docker CLI before 29.7 stores the variants and attestations of an image as platforms.
        let platforms = [
            ("linux", "amd64"), ("linux", "amd64"), ("linux", "arm64"), ("unknown", "unknown"),
        ]
        .map { #"{"os": "\#($0)", "architecture": "\#($1)"}"# }.joined(separator: ", ")
        return Self.response(
            status: 200,
            #"{"Descriptor": {"digest": "sha256:\#(digest)"}, "Platforms": [\#(platforms)]}"#
        )
    }

    static func response(status: Int, _ json: String, headers: String = "") -> Data {
        let head = "HTTP/1.1 \(status) \r\nContent-Type: application/json\r\n\(headers)"
        return Data("\(head)Content-Length: \(json.utf8.count)\r\n\r\n\(json)".utf8)
    }
}
