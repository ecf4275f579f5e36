import COpenSSL

// skep's cryptography, implemented with the system's OpenSSL (1.1.1 or later).

package enum OpenSSL {
    package static var version: String { String(cString: OpenSSL_version(OPENSSL_VERSION_STRING)) }

    /// Initializes the library.
    ///
    /// Read this property before any other OpenSSL call.
    ///
    /// By default, OpenSSL loads the system configuration, which may name modules that a statically
    /// linked program cannot load. It also cleans up at exit, while other threads may still be
    /// using it (OPENSSL_init_crypto(3)).
    package static let isReady =
        OPENSSL_init_ssl(UInt64(OPENSSL_INIT_NO_ATEXIT | OPENSSL_INIT_NO_LOAD_CONFIG), nil) == 1
}

package enum SHA256 {
    /// Computes the digest of data that arrives in pieces.
    package final class Hasher {
        private let context = EVP_MD_CTX_new()

        package init() {
            _ = OpenSSL.isReady
            EVP_DigestInit_ex(context, EVP_sha256(), nil)
        }

        deinit { EVP_MD_CTX_free(context) }

        package func update(_ bytes: ArraySlice<UInt8>) {
            _ = bytes.withUnsafeBytes { EVP_DigestUpdate(context, $0.baseAddress, $0.count) }
        }

        /// The digest of the bytes so far.
        package var digest: [UInt8] {
            let copy = Hasher()
            EVP_MD_CTX_copy_ex(copy.context, context)
            return copy.finish()
        }

        /// Returns the digest, after which the hasher must not be used.
        package func finish() -> [UInt8] {
            var digest = [UInt8](repeating: 0, count: 32)
            EVP_DigestFinal_ex(context, &digest, nil)
            return digest
        }
    }

    /// Returns the digest of the concatenated pieces.
    package static func digest(of pieces: [UInt8]...) -> [UInt8] {
        let hasher = Hasher()
        for piece in pieces { hasher.update(piece[...]) }
        return hasher.finish()
    }

    /// Derives 32 bytes with PBKDF2 (RFC 8018), whose rounds make each guess of the secret slow.
    package static func stretch(_ secret: String, salt: [UInt8], rounds: Int32) -> [UInt8] {
        _ = OpenSSL.isReady
        var key = [UInt8](repeating: 0, count: 32)
        let status = PKCS5_PBKDF2_HMAC(
            secret,
            Int32(secret.utf8.count),
            salt,
            Int32(salt.count),
            rounds,
            EVP_sha256(),
            32,
            &key
        )
        precondition(status == 1, "OpenSSL cannot derive a key")
        return key
    }
}

/// AES-256-GCM authenticated encryption.
///
/// Without the key, sealed data cannot be read or modified undetected.
package struct AESGCM: Sendable {
    /// The data was sealed with a different key or purpose, or was modified.
    package struct Mismatch: Error {}

    package static let keyLength = 32
    private static let nonceLength = 12
    private static let tagLength = 16

    private let key: [UInt8]

    /// - Parameter key: ``keyLength`` bytes.
    package init(key: [UInt8]) {
        precondition(key.count == Self.keyLength)
        self.key = key
    }

    package static func newKey() -> [UInt8] { random(keyLength) }

    private static func random(_ count: Int) -> [UInt8] {
        var system = SystemRandomNumberGenerator()
        return (0..<count).map { _ in UInt8.random(in: 0...255, using: &system) }
    }

    /// Encrypts data and returns a new nonce, the ciphertext and the authentication tag,
    /// concatenated.
    package func seal(_ plain: [UInt8], for purpose: [UInt8]) throws(Mismatch) -> [UInt8] {
        let nonce = Self.random(Self.nonceLength)
        var tag = [UInt8](repeating: 0, count: Self.tagLength)
        return nonce + (try run(plain, nonce, purpose, tag: &tag, isSealing: true)) + tag
    }

    package func open(_ sealed: [UInt8], for purpose: [UInt8]) throws(Mismatch) -> [UInt8] {
        guard sealed.count >= Self.nonceLength + Self.tagLength else { throw Mismatch() }
        let nonce = Array(sealed.prefix(Self.nonceLength))
        let text = Array(sealed.dropFirst(Self.nonceLength).dropLast(Self.tagLength))
        var tag = Array(sealed.suffix(Self.tagLength))
        return try run(text, nonce, purpose, tag: &tag, isSealing: false)
    }

    private func run(
        _ text: [UInt8],
        _ nonce: [UInt8],
        _ purpose: [UInt8],
        tag: inout [UInt8],
        isSealing: Bool
    ) throws(Mismatch) -> [UInt8] {
        _ = OpenSSL.isReady
        let context = EVP_CIPHER_CTX_new()
        defer { EVP_CIPHER_CTX_free(context) }
        let tagLength = Int32(Self.tagLength)
        var result = [UInt8](repeating: 0, count: text.count)
        var rest = [UInt8](repeating: 0, count: Self.tagLength)
        var count: Int32 = 0
        guard
            EVP_CipherInit_ex(context, EVP_aes_256_gcm(), nil, key, nonce, isSealing ? 1 : 0) == 1,
            EVP_CipherUpdate(context, nil, &count, purpose, Int32(purpose.count)) == 1,
            EVP_CipherUpdate(context, &result, &count, text, Int32(text.count)) == 1,
            isSealing
                || EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, tagLength, &tag) == 1,
            EVP_CipherFinal_ex(context, &rest, &count) == 1,
            !isSealing
                || EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, tagLength, &tag) == 1
        else { throw Mismatch() }
        return result
    }
}
