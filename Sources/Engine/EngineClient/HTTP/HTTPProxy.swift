import Basics
import FoundationEssentials
import SwarmModel

/// The proxy that `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY` select for a server.
///
/// - Source: Go, `golang.org/x/net/http/httpproxy`, which the docker CLI uses.
struct HTTPProxy: Hashable, Sendable {
    struct ProxyError: Error, CustomStringConvertible {
        let description: String
    }

    let host: String
    let port: Int
    /// The value of the `Proxy-Authorization` header.
    let authorization: String?

    /// Returns `nil` if the server is reached directly.
    init?(
        for server: String,
        port serverPort: Int,
        isSecure: Bool,
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws(ProxyError) {
        func value(_ name: String) -> String? {
            [environment[name], environment[name.lowercased()]].compactMap(\.self).first {
                !$0.isEmpty
            }
        }
        let (name, server) = (isSecure ? "HTTPS_PROXY" : "HTTP_PROXY", server.lowercased())
        let exceptions = "127.0.0.0/8,::1,\(value("NO_PROXY") ?? "")".lowercased().split(
            separator: ","
        )
        guard let address = value(name), server != "localhost",
            !exceptions.contains(where: {
                Self.matches($0.filter { $0 != " " }, server, serverPort)
            })
        else { return nil }
        // The message omits the value, which can contain a password.
        guard
            let url = URLComponents(
                string: address.contains("://") ? address : "http://" + address
            ),
            url.scheme?.lowercased() == "http", let host = url.host, !host.isEmpty
        else {
            throw ProxyError(
                description:
                    "\(name) is not of the form http://HOST:PORT. Correct it, or add \(server) to NO_PROXY"
            )
        }
        self.host = host.filter { $0 != "[" && $0 != "]" }
        port = url.port ?? 80
        authorization = url.basicAuthorization
    }

    private static func matches(_ entry: String, _ server: String, _ port: Int) -> Bool {
        if entry == "*" { return true }
        let address = InternetAddress(server)
        if let subnet = InternetSubnet(entry) { return address.map(subnet.contains) ?? false }
        guard let (host, onlyPort) = EngineAddress.hostAndPort(entry), !host.isEmpty,
            onlyPort ?? port == port
        else { return false }
        if let other = InternetAddress(host.filter { $0 != "[" && $0 != "]" }) {
            return other == address
        }
        // A leading dot or `*.` matches only subdomains.
        let domain = String(host.trimmingPrefix("*"))
        return domain.hasPrefix(".")
            ? server.hasSuffix(domain) : server == domain || server.hasSuffix("." + domain)
    }
}

extension URLComponents {
    /// The header value for the URL's login (RFC 7617).
    var basicAuthorization: String? {
        user.map { "Basic " + Base64.encode(Array("\($0):\(password ?? "")".utf8)) }
    }
}
