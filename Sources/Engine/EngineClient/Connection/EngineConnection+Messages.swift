import Basics
import Glibc
import NIOCore
import NIOHTTP1
import NIOPosix
import SwarmModel
import TLS

// Error messages for failed requests.
extension EngineConnection {
    /// Converts an error from the first request into a failure that suggests a fix.
    func failure(for error: any Error) -> AttachError {
        let address = "\(target.address)"
        let message = text(for: error)
        if case .ssh = target.address {
            return .noShell(address, relay?.failure ?? SSHFailure(output: message))
        }
        switch Self.number(of: error) {
        case ENOENT: return .noSocket(address)
        case EACCES, EPERM: return .notAllowed(address)
        default: break
        }
        return switch error as? TLSError {
        case .noTLS: .speaksPlainly(address)
        case nil, .cutOff: .unreachable(address, message)
        default: .refusedCertificate(address, message + ". " + target.certificateAdvice)
        }
    }

    static func rejection(_ status: Int, _ body: [UInt8], of request: EngineRequest? = nil)
        -> EngineError
    {
        let text = String(decoding: body.prefix(2_000), as: UTF8.self)
        guard text.drop(while: \.isWhitespace).hasPrefix("<") else {
            return EngineError(
                status: status,
                message: (try? JSONValue(bytes: body))?["message"]?.text ?? text
            )
        }
        // An engine never sends HTML.
        let page = text.replacing(/<[^>]*>/, with: " ").split(whereSeparator: \.isWhitespace)
        let call = request.map { "\($0.method.rawValue) \($0.path)" } ?? "the request"
        return EngineError(
            status: status,
            message:
                "a proxy returned HTTP \(status) for \(call) (\(page.prefix(20).joined(separator: " ")))"
                + (status == 403
                    ? ". Allow it in the socket proxy, or connect to the engine directly" : "")
        )
    }

    func text(for error: any Error) -> String { relay?.failure?.message ?? Self.text(for: error) }

    static func text(for error: any Error) -> String {
        if let number = number(of: error) { return String(cString: strerror(number)).lowercased() }
        switch error {
        case _ where isConnectTimeout(error): return "no answer within 5 s"
        case HTTPError.silent: return "no answer in time"
        case HTTPError.closed: return "the server closed the connection"
        case HTTPError.tooLong: return "the response is too large"
        case is CancellationError: return "the request was canceled"
        case is HTTPParserError: return "the response is not HTTP"
        case let error as TLSError: return text(for: error)
        default: return "\(error)"
        }
    }

    /// Returns the error's `errno`, or `nil` if it is not a system error.
    private static func number(of error: any Error) -> Int32? {
        switch error {
        case let error as IOError: error.errnoCode
        case let error as NIOConnectionError:
            error.connectionErrors.lazy.compactMap { number(of: $0.error) }.first
        default: nil
        }
    }

    private static func isConnectTimeout(_ error: any Error) -> Bool {
        switch error {
        case ChannelError.connectTimeout: true
        case let error as NIOConnectionError:
            error.connectionErrors.contains { isConnectTimeout($0.error) }
        default: false
        }
    }

    /// Whether the request failed before a connection was established.
    static func isUnsent(_ error: any Error) -> Bool {
        if error is NIOConnectionError || error is HTTPProxy.ProxyError { return true }
        if let error = error as? TLSError { return error != .cutOff }
        if isConnectTimeout(error) { return true }
        let rejections = [ENOENT, ECONNREFUSED, EACCES, EPERM, ENETUNREACH, EHOSTUNREACH]
        return number(of: error).map { rejections.contains($0) } ?? false
    }

    static func text(for error: TLSError) -> String {
        switch error {
        case .distrusted(let why):
            "the engine's certificate is not signed by a trusted CA (\(why))"
        case .outOfDate: "the engine's certificate has expired, or a clock is wrong"
        case .anotherHost: "the engine's certificate is for a different host"
        case .refused: "the engine rejected the client certificate, or none was provided"
        case .noTLS: "the server does not use TLS"
        case .cutOff: "the server closed the connection"
        case .badFile(let path, let reason): "cannot use \(path): \(reason)"
        case .other(let why): why
        }
    }
}
