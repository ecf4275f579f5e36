import COpenSSL
import Ciphers
import Glibc

/// What connections of one kind have in common: who is trusted, and who one is oneself.
package final class TLSContext: Sendable {
    package enum Side: Sendable {
        /// - Parameter verifies: whether the server's certificate must be good.
        case client(verifies: Bool)
        /// Lets in whoever has a certificate of the authority.
        case server
        /// Lets in whoever speaks TLS: who that is comes to light in what is said.
        case openServer
    }

    /// Where the certificates of the public authorities are, by distribution; the same as Go looks for
    /// (crypto/x509/root_linux.go), and so docker.
    private static let publicAuthorities = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem", "/etc/pki/tls/cacert.pem",
        "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/cert.pem",
    ]

    let side: Side
    /// OpenSSL locks it where it must.
    nonisolated(unsafe) let pointer: OpaquePointer

    /// - Parameters:
    ///   - side: which end of its connections is ours.
    ///   - authority: a file with the certificates that are trusted; the public ones if `nil`.
    ///   - certificate: a file with one's own certificate, and those between it and its authority.
    ///   - key: the file with its key.
    /// - Throws: ``TLSFailure/badFile(path:reason:)``.
    package init(
        _ side: Side,
        authority: String?,
        certificate: String?,
        key: String?
    ) throws(TLSFailure) {
        guard OpenSSL.isReady, let pointer = SSL_CTX_new(TLS_method()) else {
            throw .latest()
        }
        self.side = side
        self.pointer = pointer
        _ = SSL_CTX_require_TLS1_2(pointer)
        SSL_CTX_forbid_renegotiation(pointer)
        // Docker takes keys that OpenSSL's higher levels refuse.
        SSL_CTX_set_security_level(pointer, 1)
        // A key with a password is no use: OpenSSL would ask for it in the middle of the screen.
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

    private func trust(_ authority: String?) throws(TLSFailure) {
        if case .openServer = side { return }
        if let authority {
            try Self.use(authority) { SSL_CTX_load_verify_locations(pointer, $0, nil) }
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
            // Clients choose their certificate by these names.
            SSL_CTX_set_client_CA_list(pointer, authority.flatMap { SSL_load_client_CA_file($0) })
            // Without a name of their own, sessions of clients with certificates cannot be resumed.
            SSL_CTX_set_session_id_context(pointer, "skep", 4)
        case .openServer: break
        }
        ERR_clear_error()
    }

    private static func use(_ path: String, _ load: (String) -> Int32) throws(TLSFailure) {
        ERR_clear_error()
        guard load(path) != 1 else { return }
        let reason =
            access(path, R_OK) == 0
            ? TLSFailure.takeReason().words : String(cString: strerror(errno)).lowercased()
        throw .badFile(path: path, reason: reason)
    }
}
