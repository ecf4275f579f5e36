import Basics
import FoundationEssentials
import NIOCore
import NIOHTTP1

/// An HTTP endpoint that receives notifications by POST.
package struct Webhook: Sendable {
    /// The reason why a notification was not delivered.
    package typealias RequestError = HTTPEndpoint.RequestError

    private let endpoint: HTTPEndpoint
    private let authorization: String?
    /// The host and port, without the path, which may contain a secret.
    package var location: String { endpoint.location }

    private static let timeout = TimeAmount.seconds(15)
    private static let responseLimit = 1 << 16
    private static let quoteLength = 120

    /// - Parameter address: `https://[USER:PASSWORD@]HOST[:PORT]/PATH`, or the same with `http`.
    /// - Throws: an error if the address is invalid.
    package init(_ address: String) throws(RequestError) {
        let login = address.prefixMatch(of: #/(\w+://)[^/?#]*@/#)
        let url = login.map { String($0.1) + address[$0.range.upperBound...] } ?? address
        do { endpoint = try HTTPEndpoint(url, for: "webhook") } catch {
            guard login == nil, address.contains("@") else { throw error }
            throw RequestError(
                description: "\(error). In a password, write /, ? and # as %2F, %3F and %23"
            )
        }
        authorization = URLComponents(string: address)?.basicAuthorization
    }

    /// Posts a body and waits for the server to accept it.
    ///
    /// - Parameters:
    ///   - body: the request body.
    ///   - type: the media type of the body.
    /// - Throws: an error if the server is unreachable or does not return a 2xx status.
    package func post(_ body: [UInt8], type: String) async throws(RequestError) {
        let calls = endpoint.connections()
        var head = endpoint.head(
            .POST,
            ["Content-Type": type, "Content-Length": "\(body.count)", "Connection": "close"]
        )
        if let authorization { head.headers.add(name: "Authorization", value: authorization) }
        let outcome: Result<(Int, String), RequestError>
        do {
            let response = try await calls.send(head, body: body, timeout: Self.timeout)
            let text = (try? await response.bytes(atMost: Self.responseLimit)) ?? []
            outcome = .success((response.status, String(decoding: text, as: UTF8.self)))
        } catch {
            let message = EngineConnection.text(for: error)
            outcome = .failure(RequestError(description: "cannot post to \(location): \(message)"))
        }
        await calls.close()
        let (status, message) = try outcome.get()
        guard (200..<300).contains(status) else {
            let quote = message.isEmpty ? "" : ": \(message.prefix(Self.quoteLength))"
            throw RequestError(
                description: "\(location) returned HTTP \(status)\(quote)",
                status: status
            )
        }
    }
}
