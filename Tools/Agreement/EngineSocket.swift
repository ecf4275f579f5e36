import Foundation
import ProgramKit
import SwarmModel

/// A minimal Engine API client, so that the observed state passes through none of skep's client
/// code.
struct EngineSocket {
    let path: String

    func get(_ route: String) throws -> JSONValue {
        try JSONValue(bytes: Array(try send("GET", route)))
    }

    /// Sends a request and returns the body of a successful response.
    @discardableResult
    func send(_ method: String, _ route: String, json: String = "") throws -> Data {
        let connection = try BlockingSocket(connectingTo: path, timeout: 60)
        // With HTTP/1.0, the response is not chunked and ends when the connection closes.
        let request =
            "\(method) /v1.41\(route) HTTP/1.0\r\nHost: docker\r\n"
            + "Content-Type: application/json\r\nContent-Length: \(json.utf8.count)\r\n\r\n\(json)"
        connection.send(Data(request.utf8))
        var response = Data()
        while let chunk = connection.receive() { response += chunk }
        guard let gap = response.range(of: Data("\r\n\r\n".utf8)),
            response.dropFirst("HTTP/1.0 ".count).first == UInt8(ascii: "2")
        else {
            throw ProgramError("\(method) \(route): \(String(decoding: response, as: UTF8.self))")
        }
        return response[gap.upperBound...]
    }
}
