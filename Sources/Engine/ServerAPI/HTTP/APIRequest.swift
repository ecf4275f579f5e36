import Basics
package import SwarmModel

/// A complete client request, reduced to the parts that the Engine API uses.
package struct APIRequest: Hashable, Sendable {
    package var method: String
    package var target: APITarget
    package var body: [UInt8]
    /// Whether the client requested to hijack the connection after the response headers.
    package var wantsUpgrade: Bool
    /// The content types that the client accepts, in order.
    ///
    /// An empty list accepts any type.
    package var accepted: [String]
    /// The hostname from the `Skep-Node` header, which selects a machine other than the one that
    /// the socket serves.
    package var machine: String?
    /// The checksum of the `X-Registry-Auth` header, if the client sent one.
    package var registryAuthChecksum: UInt16?

    package init(
        method: String,
        target: APITarget,
        body: [UInt8] = [],
        wantsUpgrade: Bool = false,
        accepted: [String] = [],
        machine: String? = nil,
        registryAuthChecksum: UInt16? = nil
    ) {
        self.method = method
        self.target = target
        self.body = body
        self.wantsUpgrade = wantsUpgrade
        self.accepted = accepted
        self.machine = machine
        self.registryAuthChecksum = registryAuthChecksum
    }

    /// Parses the body as JSON.
    ///
    /// - Throws: 400 with the decoder's message.
    package func json() throws(EngineError) -> JSONValue {
        do throws(JSONError) {
            return try JSONParser.parse(body)
        } catch {
            throw EngineError(status: 400, message: error.description)
        }
    }

    /// Parses the body as JSON, or returns an empty object if there is no body.
    package func jsonIfAny() throws(EngineError) -> JSONValue {
        body.isEmpty ? .object([]) : try json()
    }

    /// Decodes part of a request body, throwing 400 if it does not match the type.
    package static func decode<Value: Decodable>(
        _ type: Value.Type,
        from value: JSONValue
    ) throws(EngineError) -> Value {
        do throws(JSONError) {
            return try JSONValueDecoder.decode(type, from: value)
        } catch {
            throw EngineError(status: 400, message: error.description)
        }
    }
}

/// The target of a request: the API version, the path components and the query.
package struct APITarget: Hashable, Sendable {
    /// The version in the path, or the newest version if the path has none.
    package var version: APIVersion { form.version }
    package let form: ResponseVersion
    /// The decoded path components after the version.
    package let parts: [String]
    package let query: QueryItems

    /// Parses the target of a request line.
    ///
    /// - Throws: 400 for a malformed target or an unsupported version, or 404 for a path with `.`
    ///   or `..`.
    package init(_ text: String) throws(EngineError) {
        guard text.utf8.first == UInt8(ascii: "/") else { throw .badRequest }
        let path = text.utf8.prefix { $0 != UInt8(ascii: "?") }
        query = try QueryItems(Substring(text.utf8[path.endIndex...].dropFirst()))
        var parts: [String] = []
        for piece in path.split(separator: UInt8(ascii: "/")) {
            guard let part = percentDecoded(Substring(piece)),
                !part.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F })
            else { throw .badRequest }
            if part == "." || part == ".." { throw .pageNotFound }
            parts.append(part)
        }
        if let first = parts.first, let version = APIVersion(prefix: first) {
            try version.check()
            form = ResponseVersion(version)
            parts.removeFirst()
        } else {
            form = .newest
        }
        self.parts = parts
    }
}

/// A version of the Engine API, 1.24 to 1.55.
package struct APIVersion: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let major: Int
    package let minor: Int

    package init(_ major: Int, _ minor: Int) {
        self.major = major
        self.minor = minor
    }

    /// The newest supported version, which the server advertises.
    package static let newest = APIVersion(1, 55)
    package static let oldest = APIVersion(1, 24)

    /// Parses a first path component such as `v1.41`.
    ///
    /// Returns `nil` if it is not a version.
    init?(prefix text: String) {
        let numbers = text.dropFirst().split(separator: ".", omittingEmptySubsequences: false)
        guard text.first == "v", numbers.count == 2,
            numbers.allSatisfy({ !$0.isEmpty && $0.utf8.count <= 4 && $0.allSatisfy(\.isNumber) }),
            let major = Int(numbers[0]), let minor = Int(numbers[1])
        else { return nil }
        self.init(major, minor)
    }

    func check() throws(EngineError) {
        if self > .newest {
            throw EngineError(
                status: 400,
                message: "client version \(self) is too new. "
                    + "Maximum supported API version is \(Self.newest)"
            )
        }
        if self < .oldest {
            throw EngineError(
                status: 400,
                message: "client version \(self) is too old. Minimum supported API version is "
                    + "\(Self.oldest), please upgrade your client to a newer version"
            )
        }
    }

    package static func < (one: Self, other: Self) -> Bool {
        (one.major, one.minor) < (other.major, other.minor)
    }

    package var description: String { "\(major).\(minor)" }
}

extension EngineError {
    package static let badRequest = EngineError(status: 400, message: "Bad Request")
    package static let pageNotFound = EngineError(status: 404, message: "page not found")
}
