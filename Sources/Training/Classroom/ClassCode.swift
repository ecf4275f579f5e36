import Ciphers
import FoundationEssentials
import SwarmModel

import Glibc

/// The code that admits a learner to a class and identifies its trainer, like a swarm join token.
package struct ClassCode: Hashable, Sendable, LosslessStringConvertible {
    /// The first 16 bytes of the digest of the trainer's certificate, in base 36.
    private let digest: String
    /// Proves that the learner was invited.
    let secret: String

    private static let digestLength = 25
    private static let secretLength = 13
    private static let checkLength = 2
    private static let groupLength = 8

    init(certificate digest: [UInt8], secret: [UInt8]) {
        self.digest = Self.text(of: digest)
        self.secret = Base36.text(of: Array(secret.prefix(8)), length: Self.secretLength)
    }

    private static func text(of digest: [UInt8]) -> String {
        Base36.text(of: Array(digest.prefix(16)), length: digestLength)
    }

    /// A checksum that detects typos before connecting.
    private var check: String {
        let bytes = SHA256.digest(of: Array((digest + secret).utf8))
        return Base36.text(of: Array(bytes.prefix(8)), length: Self.checkLength)
    }

    /// Parses the format of ``description`` with any grouping, or returns `nil` if it is invalid.
    package init?(_ description: String) {
        let text = description.lowercased().filter { $0 != "-" && $0 != " " }
        digest = String(text.prefix(Self.digestLength))
        secret = String(text.dropFirst(Self.digestLength).dropLast(Self.checkLength))
        guard text.utf8.count == Self.digestLength + Self.secretLength + Self.checkLength,
            text.hasSuffix(check)
        else { return nil }
    }

    package var description: String {
        var rest = Substring(digest + secret + check)
        var groups: [Substring] = []
        while !rest.isEmpty {
            groups.append(rest.prefix(Self.groupLength))
            rest = rest.dropFirst(Self.groupLength)
        }
        return groups.joined(separator: "-")
    }

    /// Returns whether a SHA-256 digest matches the trainer's certificate.
    func isTrainers(_ digest: [UInt8]) -> Bool { Self.text(of: digest) == self.digest }

    /// Returns whether a secret is valid.
    ///
    /// Comparing digests avoids leaking the secret through timing.
    func invites(_ secret: String) -> Bool {
        SHA256.digest(of: Array(secret.utf8)) == SHA256.digest(of: Array(self.secret.utf8))
    }
}

/// The private key and certificate of a class, stored in the class directory.
///
/// Deleting the file invalidates all codes.
struct ClassKey {
    let path: String
    let code: ClassCode
    let shortCode: ShortCode
    /// The private input of the short code, and the proof that a learner must send to get it.
    let seed: String
    private let proof: String

    /// Loads the key, creating it if necessary.
    init(in directory: ClassDirectory) throws(ClassError) {
        path = directory.path + "/class.pem"
        if !FileManager.default.fileExists(atPath: path) { try Self.make(path) }
        let text = Array(FileManager.default.contents(atPath: path) ?? Data())
        guard let digest = OwnCertificate.digest(ofPEM: text) else { throw .uselessKey(path) }
        // The text contains the private key, so no one else can derive this secret.
        let secret = SHA256.digest(of: Array("invitation".utf8), text)
        code = ClassCode(certificate: digest, secret: secret)
        seed = Base36.text(
            of: Array(SHA256.digest(of: Array("seed".utf8), text).prefix(16)),
            length: 25
        )
        shortCode = ShortCode(certificate: digest, seed: seed)
        proof = shortCode.proof(for: digest)
    }

    /// Returns whether a proof of the short code is valid, without leaking it through timing.
    func accepts(_ proof: String) -> Bool {
        SHA256.digest(of: Array(proof.utf8)) == SHA256.digest(of: Array(self.proof.utf8))
    }

    private static func make(_ path: String) throws(ClassError) {
        guard let text = OwnCertificate.make(for: "skep class") else { throw .uselessKey(path) }
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw .unwritable(path, String(cString: strerror(errno))) }
        defer { close(file) }
        guard write(file, text, text.count) == text.count else {
            let reason = String(cString: strerror(errno))
            unlink(path)
            throw .unwritable(path, reason)
        }
    }
}

/// An error that prevents hosting a class on the network.
package enum ClassError: Error, Hashable, CustomStringConvertible {
    case uselessKey(String)
    case unwritable(String, String)
    case notNetwork(String)
    case refused(String)

    package var description: String {
        switch self {
        case .uselessKey(let path):
            "\(path) is not a valid class key: delete it to generate a new key and class code"
        case .unwritable(let path, let reason): "cannot write \(path): \(reason)"
        case .notNetwork(let address):
            "invalid class address \(address): use tcp://HOST:PORT (learners on this "
                + "machine join through the class directory)"
        case .refused(let reason): reason
        }
    }
}
