import COpenSSL

/// Self-signed certificates.
///
/// A peer trusts such a certificate by pinning its digest.
package enum OwnCertificate {
    /// Twenty years, as in a real swarm.
    private static let lifetime = 20 * 365 * 86_400

    /// Generates a key and a certificate for it.
    ///
    /// - Parameter name: the subject's common name.
    /// - Returns: the certificate and the key as PEM, or `nil` if OpenSSL fails.
    package static func make(for name: String) -> [UInt8]? {
        // Allow for a day of clock skew.
        let start = time(nil) - 86_400
        return make(name, seed: AESGCM.newKey(), serial: [1], start: start) { certificate, key in
            written {
                min(
                    PEM_write_bio_X509($0, certificate),
                    PEM_write_bio_PrivateKey($0, key, nil, nil, 0, nil, nil)
                )
            }
        }
    }

    /// Derives a CA certificate from a seed of 32 bytes, or returns `nil` if OpenSSL fails.
    ///
    /// `start` is in seconds since 1970. The subject and the public key are returned as DER.
    package static func authority(
        _ name: String,
        seed: [UInt8],
        start: Int
    ) -> (pem: [UInt8], subject: [UInt8], publicKey: [UInt8])? {
        let extensions = [
            (NID_key_usage, "critical,keyCertSign,cRLSign"),
            (NID_basic_constraints, "critical,CA:TRUE"),
        ]
        let serial = Array(seed.prefix(16))
        return make(name, seed: seed, serial: serial, start: start, extensions) {
            certificate,
            key in
            var (subject, count) = (UnsafePointer<UInt8>?.none, 0)
            guard X509_NAME_get0_der(X509_get_subject_name(certificate), &subject, &count) == 1,
                let pem = written({ PEM_write_bio_X509($0, certificate) }),
                let publicKey = written({ i2d_PUBKEY_bio($0, key) })
            else { return nil }
            return (pem, Array(UnsafeBufferPointer(start: subject, count: count)), publicKey)
        }
    }

    private static func make<Output>(
        _ name: String,
        seed: [UInt8],
        serial: [UInt8],
        start: Int,
        _ extensions: [(Int32, String)] = [],
        output: (_ certificate: OpaquePointer, _ key: OpaquePointer) -> Output?
    ) -> Output? {
        guard OpenSSL.isReady,
            let key = EVP_PKEY_new_raw_private_key(NID_ED25519, nil, seed, seed.count)
        else { return nil }
        defer { EVP_PKEY_free(key) }
        guard let certificate = X509_new() else { return nil }
        defer { X509_free(certificate) }
        guard let number = BN_bin2bn(serial, Int32(serial.count), nil) else { return nil }
        defer { BN_free(number) }
        for (kind, value) in extensions {
            guard let made = X509V3_EXT_nconf_nid(nil, nil, kind, value) else { return nil }
            defer { X509_EXTENSION_free(made) }
            guard X509_add_ext(certificate, made, -1) == 1 else { return nil }
        }
        let names = X509_get_subject_name(certificate)
        guard X509_set_version(certificate, 2) == 1,
            BN_to_ASN1_INTEGER(number, X509_get_serialNumber(certificate)) != nil,
            ASN1_TIME_set(X509_getm_notBefore(certificate), start) != nil,
            ASN1_TIME_set(X509_getm_notAfter(certificate), start + lifetime) != nil,
            X509_NAME_add_entry_by_txt(names, "CN", MBSTRING_FLAG | 1, name, -1, -1, 0) == 1,
            X509_set_issuer_name(certificate, names) == 1,
            X509_set_pubkey(certificate, key) == 1,
            X509_sign(certificate, key, nil) > 0
        else { return nil }
        return output(certificate, key)
    }

    /// Returns the bytes that `write` writes, or `nil` unless it returns 1.
    private static func written(_ write: (OpaquePointer) -> Int32) -> [UInt8]? {
        guard let text = BIO_new(BIO_s_mem()) else { return nil }
        defer { BIO_free(text) }
        guard write(text) == 1 else { return nil }
        var bytes = [UInt8](repeating: 0, count: BIO_ctrl_pending(text))
        let count = BIO_read(text, &bytes, Int32(bytes.count))
        return count == bytes.count ? bytes : nil
    }

    /// Returns the SHA-256 digest of the first certificate in the PEM data, or `nil` if there is
    /// none.
    package static func digest(ofPEM pem: [UInt8]) -> [UInt8]? {
        guard OpenSSL.isReady, let text = BIO_new_mem_buf(pem, Int32(pem.count)) else { return nil }
        defer { BIO_free(text) }
        guard let certificate = PEM_read_bio_X509(text, nil, nil, nil) else {
            ERR_clear_error()
            return nil
        }
        defer { X509_free(certificate) }
        return digest(of: certificate)
    }

    package static func digest(of certificate: OpaquePointer) -> [UInt8] {
        var digest = [UInt8](repeating: 0, count: 32)
        X509_digest(certificate, EVP_sha256(), &digest, nil)
        return digest
    }
}
