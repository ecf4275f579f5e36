import COpenSSL
import Ciphers
import Glibc

/// The TLS settings shared by a group of connections: the trusted authorities and the local
/// certificate.
package final class TLSContext: Sendable {
    package enum Side: Sendable {
        /// - Parameter verifies: whether to verify the server's certificate.
        case client(verifies: Bool)
        /// Accepts clients that have a certificate signed by the authority.
        case server
        /// Accepts any TLS client.
        ///
        /// The application protocol authenticates the client.
        case openServer
    }

    /// The locations of the public CA bundle on various distributions.
    ///
    /// Go (crypto/x509/root_linux.go), and therefore docker, uses the same list.
    private static let publicAuthorities = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem", "/etc/pki/tls/cacert.pem",
        "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/cert.pem",
    ]

    let side: Side
    /// The `SSL_CTX`, which is safe to share between threads because OpenSSL does its own locking.
    nonisolated(unsafe) let pointer: OpaquePointer

    /// - Parameters:
    ///   - side: whether this end is the client or the server.
    ///   - authority: a file of trusted certificates, or `nil` for the public CAs.
    ///   - certificate: a file with the local certificate and its intermediate certificates.
    ///   - key: the file with the certificate's private key.
    /// - Throws: ``TLSError/badFile(path:reason:)``.
    package init(
        _ side: Side,
        authority: String?,
        certificate: String?,
        key: String?
    ) throws(TLSError) {
        guard OpenSSL.isReady, let pointer = SSL_CTX_new(TLS_method()) else {
            throw .latest()
        }
        self.side = side
        self.pointer = pointer
        _ = SSL_CTX_require_TLS1_2(pointer)
        SSL_CTX_forbid_renegotiation(pointer)
        // Docker accepts keys that OpenSSL's higher security levels reject.
        SSL_CTX_set_security_level(pointer, 1)
        // Reject password-protected keys. OpenSSL would otherwise prompt in the middle of the
        // console.
        SSL_CTX_set_default_passwd_cb(pointer) { _, _, _, _ in -1 }
        try trust(authority)
        if let certificate {
            try Self.use(certificate) { SSL_CTX_use_certificate_chain_file(pointer, $0) }
        }
        if let key {
            try Self.use(key) { SSL_CTX_use_PrivateKey_file(pointer, $0, SSL_FILETYPE_PEM) }
        }
    }

    deinit { SSL_CTX_free(pointer) }

    private func trust(_ authority: String?) throws(TLSError) {
        if case .openServer = side { return }
        if let authority {
            try Self.use(authority) { SSL_CTX_load_verify_locations(pointer, $0, nil) }
            // Like Go, and so docker, trust every certificate in the file, even an intermediate.
            X509_VERIFY_PARAM_set_flags(
                SSL_CTX_get0_param(pointer),
                UInt(X509_V_FLAG_PARTIAL_CHAIN)
            )
        } else {
            SSL_CTX_set_default_verify_paths(pointer)
            if let path = Self.publicAuthorities.first(where: { access($0, R_OK) == 0 }) {
                SSL_CTX_load_verify_locations(pointer, path, nil)
            }
        }
        switch side {
        case .client(let verifies):
            SSL_CTX_set_verify(pointer, verifies ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nil)
        case .server:
            SSL_CTX_set_verify(pointer, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nil)
            // Clients choose their certificate based on these names.
            SSL_CTX_set_client_CA_list(pointer, authority.flatMap { SSL_load_client_CA_file($0) })
            // Sessions with client certificates cannot be resumed without a session ID context.
            SSL_CTX_set_session_id_context(pointer, "skep", 4)
        case .openServer: break
        }
        ERR_clear_error()
    }

    private static func use(_ path: String, _ load: (String) -> Int32) throws(TLSError) {
        ERR_clear_error()
        guard load(path) != 1 else { return }
        let reason =
            access(path, R_OK) == 0
            ? TLSError.takeReason().message : String(cString: strerror(errno)).lowercased()
        throw .badFile(path: path, reason: reason)
    }
}
