import FoundationEssentials
import NIOHTTP1
import TLS

/// An `http://` or `https://` URL that the user has named.
package struct HTTPEndpoint: Sendable {
    package struct Failure: Error, Hashable, Sendable, CustomStringConvertible {
        package let description: String
    }

    /// The host and port, without the path, which may contain a secret.
    package let location: String
    package let port: Int
    private let host: String
    private let target: String
    private let security: TLSContext?

    /// - Parameters:
    ///   - address: `https://HOST[:PORT]/PATH`, or the same with `http`.
    ///   - noun: the URL's purpose, for error messages.
    /// - Throws: an error if the address is invalid.
    package init(_ address: String, for noun: String) throws(Failure) {
        let parts = address.split(separator: "://", maxSplits: 1).map(String.init)
        let scheme = parts.first?.lowercased() ?? ""
        guard parts.count == 2, scheme == "http" || scheme == "https" else {
            throw Failure(
                description: "invalid \(noun) URL: use http://HOST/PATH or https://HOST/PATH"
            )
        }
        let authority = parts[1].prefix { !"/?#".contains($0) }
        let isPlain = parts[1].utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F }
        guard isPlain, !authority.contains("@"),
            let (host, port) = EngineAddress.hostAndPort(String(authority)), !host.isEmpty
        else {
            throw Failure(description: "the \(noun) URL has no valid host")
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

    /// Returns a new connection pool, which does not retry requests.
    func connections() -> HTTPConnections {
        let transport = EngineTransport(
            location: .host(host, port: port),
            security: security.map { EngineTransport.Security(context: $0, host: host) }
        )
        return HTTPConnections(retries: false) { prepare in try await transport.connect(prepare) }
    }

    func head(_ method: HTTPMethod, _ headers: HTTPHeaders) -> HTTPRequestHead {
        var all: HTTPHeaders = ["Host": location, "User-Agent": "skep"]
        all.add(contentsOf: headers)
        return HTTPRequestHead(version: .http1_1, method: method, uri: target, headers: all)
    }
}
