import Basics
package import SwarmModel

/// An Engine API request, independent of the engine to which it is sent.
package struct EngineRequest: Hashable, Sendable {
    package enum Method: String, Sendable {
        case get = "GET"
        case post = "POST"
        case put = "PUT"
        case head = "HEAD"
        case delete = "DELETE"
    }

    package var method: Method
    /// The percent-encoded path after the version prefix, starting with a slash.
    package let path: String
    package var query: [(name: String, value: String)]
    package let body: JSONValue?
    /// A tar archive that is sent instead of a JSON body.
    package var archive: [UInt8]?
    /// The credentials for the registry of the request's image.
    package var credentials: RegistryCredentials?
    /// Marks a POST that the engine always rejects, and that read-only mode therefore allows.
    var isProbe = false

    package init(
        _ method: Method,
        _ path: String,
        query: [(name: String, value: String)] = [],
        body: JSONValue? = nil
    ) {
        self.method = method
        self.path = path
        self.query = query
        self.body = Self.sendsService(path) ? body?.withPlacement : body
    }

    /// Whether the body of a request to this path is a service spec.
    private static func sendsService(_ path: String) -> Bool {
        path == "/services/create" || path.hasPrefix("/services/") && path.hasSuffix("/update")
    }

    package static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.method == rhs.method && lhs.target == rhs.target && lhs.body == rhs.body
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(method)
        hasher.combine(target)
    }

    /// The path and query as they appear in the request line.
    package var target: String {
        guard !query.isEmpty else { return path }
        let pairs = query.map { "\($0.name)=\(percentEncoded($0.value))" }
        return path + "?" + pairs.joined(separator: "&")
    }

    /// Formats a time for the `since` parameter: seconds since 1970, with nanoseconds.
    ///
    /// - Source: moby: daemon/internal/timestamp.
    package static func seconds(_ nanoseconds: Int64) -> String {
        let (seconds, rest) = nanoseconds.quotientAndRemainder(dividingBy: 1_000_000_000)
        return "\(seconds)." + String("\(1_000_000_000 + rest)".dropFirst())
    }

    /// Returns the `filters` parameter of a list request.
    package static func filters(_ filters: [String: [String]]) -> (name: String, value: String) {
        let lists = filters.sorted { $0.key < $1.key }.map {
            JSONValue.Member(key: $0.key, value: JSONValue($0.value))
        }
        return ("filters", (try? OrderedJSON.compact(JSONValue.object(lists))) ?? "")
    }
}
