import Basics
package import SwarmModel

/// A complete response with a status, a content type and a body.
package struct APIReply: Hashable, Sendable {
    package var status: Int
    /// `nil` if the response has no content and no `Content-Type` header.
    package var contentType: String?
    package var body: [UInt8]
    /// Headers in addition to those that every response has.
    package var headers: [Header] = []

    package struct Header: Hashable, Sendable {
        package let name: String
        package let value: String
        package init(_ name: String, _ value: String) {
            self.name = name
            self.value = value
        }
    }

    package init(status: Int, contentType: String? = nil, body: [UInt8] = []) {
        self.status = status
        self.contentType = contentType
        self.body = body
    }

    /// The JSON content type, without a charset because clients compare it exactly (API-2).
    package static let jsonType = "application/json"

    /// Returns a JSON response that ends with a newline, as Docker's do.
    ///
    /// - Throws: 500 if the value cannot be encoded.
    package static func json(
        _ value: some Encodable,
        status: Int = 200
    ) throws(EngineError) -> APIReply {
        APIReply(status: status, contentType: jsonType, body: try jsonBytes(value))
    }

    /// Returns the response for a created object.
    ///
    /// The ID must be alphanumeric.
    package static func created(_ id: String) -> APIReply {
        APIReply(status: 201, contentType: jsonType, body: Array("{\"ID\":\"\(id)\"}\n".utf8))
    }

    /// Returns a response for encoded JSON that already ends with a newline.
    static func json(encoded bytes: [UInt8]) -> APIReply {
        APIReply(status: 200, contentType: jsonType, body: bytes)
    }

    /// Encodes a value as one line of JSON.
    package static func jsonBytes(_ value: some Encodable) throws(EngineError) -> [UInt8] {
        do {
            return Array((try OrderedJSON.compact(value) + "\n").utf8)
        } catch {
            throw EngineError(status: 500, message: "\(error)")
        }
    }

    /// Encodes each value as JSON.
    static func pieces(_ values: [some Encodable]) throws(EngineError) -> [[UInt8]] {
        do {
            return try OrderedJSON.pieces(values)
        } catch {
            throw EngineError(status: 500, message: "\(error)")
        }
    }

    /// Returns a successful response without content.
    package static func empty(_ status: Int = 200) -> APIReply { APIReply(status: status) }

    package static func text(_ text: String, status: Int = 200) -> APIReply {
        APIReply(
            status: status,
            contentType: "text/plain; charset=utf-8",
            body: Array(text.utf8)
        )
    }

    /// Returns an error response, whose message clients print.
    package static func failure(_ error: EngineError) -> APIReply {
        // Clients print a confusing error if the message is empty.
        let message = error.message.isEmpty ? "unknown error" : error.message
        let body: JSONValue = ["message": .string(message)]
        let text = (try? OrderedJSON.compact(body)) ?? #"{"message":"unknown error"}"#
        return APIReply(
            status: error.status,
            contentType: jsonType,
            body: Array((text + "\n").utf8)
        )
    }
}
