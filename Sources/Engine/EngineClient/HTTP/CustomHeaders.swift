import Basics
import SwarmModel

/// The headers that the docker CLI adds to every request, such as for an authenticating proxy.
///
/// - Source: docker/cli `cli/command/cli_options.go` (`withCustomHeadersFromEnv`).
enum CustomHeaders {
    private static let variable = "DOCKER_CUSTOM_HEADERS"
    /// Go's HTTP client ignores the user's values for these.
    private static let reserved = ["host", "user-agent", "content-length", "transfer-encoding"]

    /// Returns the headers of the variable if it is set, and otherwise those of `config.json`.
    static func read(environment: [String: String], config: JSONValue?) throws(AttachError)
        -> [String: String]
    {
        var pairs: [(key: String, value: String?)] = []
        var source = variable
        if let list = environment[variable], !list.isEmpty {
            guard let fields = try? CommaFields.read(list) else { throw .badHeader(source) }
            pairs = fields.map(CommaFields.pair)
        } else if case .object(let members)? = config?["HttpHeaders"] {
            source = "HttpHeaders of Docker's config.json"
            pairs = members.map { ($0.key, $0.value.text) }
        }
        var headers: [String: String] = [:]
        for (key, value) in pairs {
            guard
                let name = key.wholeMatch(of: /\s*([A-Za-z0-9!#$%&'*+.^_`|~-]+)\s*/)?.1
                    .lowercased(),
                let value, !value.utf8.contains(where: { $0 < 0x20 && $0 != 0x09 })
            else { throw .badHeader(source) }
            if !reserved.contains(name) { headers[name] = value }
        }
        return headers
    }
}
