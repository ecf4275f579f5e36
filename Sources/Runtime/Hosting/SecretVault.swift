import Basics
import Ciphers
import FoundationEssentials
import POSIX
import SwarmModel

/// Encrypts secret data so that it is never stored in plaintext.
///
/// Uses AES-256-GCM with a new nonce for every secret. The key is stored next to the journal in a
/// file that only its owner can read, and is created for the first secret.
struct SecretVault: Sendable {
    /// The associated data for AES-GCM, which keeps an encrypted secret from being mistaken for
    /// other data.
    private static let purpose = Array("skep secret 1".utf8)

    private let key: [UInt8]
    private var cipher: AESGCM { AESGCM(key: key) }

    /// Creates a vault with an ephemeral key, for an in-memory cluster.
    init() { key = AESGCM.newKey() }

    /// Creates a vault with the key from a file.
    init(reading path: String) throws(HostingError) {
        let (mode, size) = try Self.look(at: path)
        guard mode & 0o077 == 0 else { throw .keyExposed(path: path, mode: mode) }
        guard size == AESGCM.keyLength else {
            throw .keyInvalid(path: path, reason: "\(size) bytes instead of \(AESGCM.keyLength)")
        }
        do throws(SystemError) {
            key = try SystemFiles.read(path, atMost: AESGCM.keyLength)
        } catch {
            throw .keyInvalid(path: path, reason: error.reason)
        }
    }

    /// Creates a vault with a new key and saves the key to a new file.
    init(creating path: String) throws(HostingError) {
        key = AESGCM.newKey()
        do throws(SystemError) {
            try AtomicFile(for: path, isOnlyWriter: true).commit(key)
        } catch {
            throw .storage(path: path, reason: error.reason)
        }
    }

    private static func look(at path: String) throws(HostingError) -> (mode: UInt32, size: Int) {
        do throws(SystemError) {
            return try SystemFiles.modeAndSize(of: path)
        } catch {
            throw .keyInvalid(path: path, reason: error.reason)
        }
    }

    /// Identifies the key without revealing it.
    var fingerprint: String {
        Base64.encode(Array(SHA256.digest(of: Self.purpose, key).prefix(12)))
    }

    func seal(_ plain: [UInt8]) throws -> SecretData {
        .sealed(try cipher.seal(plain, for: Self.purpose), size: plain.count)
    }

    /// Decrypts data.
    ///
    /// - Throws: an error if the data was encrypted with another key or was modified.
    func open(_ sealed: [UInt8]) throws -> [UInt8] {
        try cipher.open(sealed, for: Self.purpose)
    }
}

/// The location of the key that encrypts a cluster's secrets.
struct KeyLocation: Sendable {
    /// The key file's path, or `nil` for an in-memory cluster.
    let path: String?

    private var fileExists: Bool {
        path.map { (try? SystemFiles.modeAndSize(of: $0)) != nil } ?? false
    }

    /// Opens the vault, creating its key if no secret has been encrypted yet.
    ///
    /// - Parameter fingerprint: the fingerprint of the key that encrypted the existing secrets, or
    ///   `nil` if there are none.
    /// - Returns: the vault with that key.
    /// - Throws: an error if the key file is unusable.
    func vault(fingerprint: String?) throws(HostingError) -> SecretVault {
        guard let path else { return SecretVault() }
        if !fileExists, fingerprint != nil { throw .keyChanged(path: path) }
        let vault =
            try fileExists ? SecretVault(reading: path) : SecretVault(creating: path)
        guard fingerprint == nil || fingerprint == vault.fingerprint else {
            throw .keyChanged(path: path)
        }
        return vault
    }
}
