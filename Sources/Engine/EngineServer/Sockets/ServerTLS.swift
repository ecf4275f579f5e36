import TLS

/// The files for mutual TLS authentication, corresponding to dockerd's options.
package struct ServerTLS: Hashable, Sendable {
    /// The CA certificates that client certificates are verified against.
    package var authority: String
    /// The server's certificate, with any intermediate certificates.
    package var certificate: String
    package var key: String

    package init(authority: String, certificate: String, key: String) {
        self.authority = authority
        self.certificate = certificate
        self.key = key
    }

    /// Creates a TLS context that requires TLS 1.2 or later and a client certificate.
    ///
    /// - Throws: ``ListenError`` naming the unusable file.
    func context() throws(ListenError) -> TLSContext {
        do throws(TLSError) {
            return try TLSContext(
                .server,
                authority: authority,
                certificate: certificate,
                key: key
            )
        } catch {
            if case .badFile(let path, let reason) = error {
                throw .certificateUnusable(path: path, reason: reason)
            }
            throw .certificateUnusable(path: certificate, reason: "\(error)")
        }
    }
}
