import FoundationEssentials
import NIOCore
import NIOHTTP1
import TLS

/// An HTTP endpoint that receives notifications by POST.
package struct Webhook: Sendable {
    /// The reason why a notification was not delivered.
    package struct Failure: Error, Hashable, Sendable, CustomStringConvertible {
        package let description: String
    }

    /// The host and port, without the path, which may contain a secret.
    package let location: String
    private let host: String
    private let port: Int
    private let target: String
    private let security: TLSContext?

    private static let timeout = TimeAmount.seconds(15)
    private static let responseLimit = 1 << 16
    private static let quoteLength = 120

    /// - Parameter address: `https://HOST[:PORT]/PATH`, or the same with `http`.
    /// - Throws: an error if the address is invalid.
    package init(_ address: String) throws(Failure) {
        let parts = address.split(separator: "://", maxSplits: 1).map(String.init)
        let scheme = parts.first?.lowercased() ?? ""
        guard parts.count == 2, scheme == "http" || scheme == "https" else {
            throw Failure(
                description: "invalid webhook URL: use http://HOST/PATH or https://HOST/PATH"
            )
        }
        let authority = parts[1].prefix { !"/?#".contains($0) }
        let isPlain = parts[1].utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F }
        guard isPlain, !authority.contains("@"),
            let (host, port) = EngineAddress.hostAndPort(String(authority)), !host.isEmpty
        else {
            throw Failure(description: "the webhook URL has no valid host")
        }
        let rest = parts[1].dropFirst(authority.count).prefix { $0 != "#" }
        location = String(authority)
        self.host = host.hasPrefix("[") ? String(host.dropFirst().dropLast()) : host
        self.port = port ?? (scheme == "https" ? 443 : 80)
        target = rest.hasPrefix("/") ? String(rest) : "/" + rest
        guard scheme == "https" else {
            security = nil
            return
        }
        do throws(TLSFailure) {
            security = try TLSContext(
                .client(verifies: true),
                authority: nil,
                certificate: nil,
                key: nil
            )
        } catch {
            throw Failure(description: EngineConnection.text(for: error))
        }
    }

    /// Posts a body and waits for the server to accept it.
    ///
    /// - Parameters:
    ///   - body: the request body.
    ///   - type: the media type of the body.
    /// - Throws: an error if the server is unreachable or does not return a 2xx status.
    package func post(_ body: [UInt8], type: String) async throws(Failure) {
        let transport = EngineTransport(
            location: .host(host, port: port),
            security: security.map { EngineTransport.Security(context: $0, host: host) }
        )
        let calls = HTTPConnections { prepare in try await transport.connect(prepare) }
        let head = HTTPRequestHead(
            version: .http1_1,
            method: .POST,
            uri: target,
            headers: [
                "Host": location, "User-Agent": "skep", "Content-Type": type,
                "Content-Length": "\(body.count)", "Connection": "close",
            ]
        )
        let outcome: Result<(Int, String), Failure>
        do {
            let response = try await calls.send(head, body: body, timeout: Self.timeout)
            let text = (try? await response.bytes(atMost: Self.responseLimit)) ?? []
            outcome = .success((response.status, String(decoding: text, as: UTF8.self)))
        } catch {
            let message = EngineConnection.text(for: error)
            outcome = .failure(Failure(description: "cannot post to \(location): \(message)"))
        }
        await calls.close()
        let (status, message) = try outcome.get()
        guard (200..<300).contains(status) else {
            let quote = message.isEmpty ? "" : ": \(message.prefix(Self.quoteLength))"
            throw Failure(description: "\(location) returned HTTP \(status)\(quote)")
        }
    }
}
