import COpenSSL

/// The reason why a TLS connection failed.
package enum TLSError: Error, Hashable, Sendable {
    /// The peer's certificate is not trusted.
    ///
    /// The value is OpenSSL's message.
    case distrusted(String)
    case outOfDate
    case anotherHost
    /// The peer requires a client certificate and did not get an acceptable one.
    case refused
    case noTLS
    /// The connection was closed without a TLS shutdown.
    case cutOff
    /// A certificate or key file is unusable.
    case badFile(path: String, reason: String)
    case other(String)
}

extension TLSError {
    /// Returns the error of the OpenSSL call that just failed on this thread, with details from the
    /// connection if one is given.
    static func latest(_ connection: OpaquePointer? = nil) -> TLSError {
        let (code, message) = takeReason()
        let reason = Int32(truncatingIfNeeded: code & 0x7F_FFFF)
        switch reason {
        case SSL_R_CERTIFICATE_VERIFY_FAILED:
            guard let connection else { return .distrusted(message) }
            return distrust(SSL_get_verify_result(connection))
        case SSL_R_WRONG_VERSION_NUMBER, SSL_R_HTTP_REQUEST, SSL_R_HTTPS_PROXY_REQUEST:
            return .noTLS
        // Alert codes start at SSL_AD_REASON_OFFSET. These are the certificate alerts.
        case 1_041...1_046, 1_048, SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED: return .refused
        default: return .other(message)
        }
    }

    /// Returns the first error in this thread's OpenSSL error queue, and clears the queue.
    static func takeReason() -> (code: UInt, message: String) {
        let code = ERR_peek_error()
        ERR_clear_error()
        return (code, ERR_reason_error_string(code).map { String(cString: $0) } ?? "TLS failed")
    }

    private static func distrust(_ result: Int) -> TLSError {
        switch Int32(result) {
        case X509_V_ERR_CERT_HAS_EXPIRED, X509_V_ERR_CERT_NOT_YET_VALID: .outOfDate
        case X509_V_ERR_HOSTNAME_MISMATCH, X509_V_ERR_IP_ADDRESS_MISMATCH: .anotherHost
        default: .distrusted(String(cString: X509_verify_cert_error_string(result)))
        }
    }
}
