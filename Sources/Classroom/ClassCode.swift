import Ciphers
import FoundationEssentials
import SwarmModel

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// What a learner needs to be let into a class, and to know its trainer; as a swarm's join token.
package struct ClassCode: Hashable, Sendable, LosslessStringConvertible {
    /// Of the trainer's certificate: the first 16 bytes of it, in base 36.
    private let digest: String
    /// Who knows it was invited.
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

    /// By this a wrong letter is found before anybody is asked.
    private var check: String {
        let bytes = SHA256.digest(of: Array((digest + secret).utf8))
        return Base36.text(of: Array(bytes.prefix(8)), length: Self.checkLength)
    }

    /// Reads what ``description`` prints, in any groups; `nil` for anything else.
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

    /// Whether that is the trainer's certificate, by its SHA-256 digest.
    func isTrainers(_ digest: [UInt8]) -> Bool { Self.text(of: digest) == self.digest }

    /// Whether somebody was invited; tells nothing by the time it takes.
    func invites(_ secret: String) -> Bool {
        SHA256.digest(of: Array(secret.utf8)) == SHA256.digest(of: Array(self.secret.utf8))
    }
}

/// The key of a class and its certificate, in the class's folder: whoever removes it makes all codes void.
struct ClassKey {
    let path: String
    let code: ClassCode

    /// Opens the key, or makes one.
    init(in folder: ClassFolder) throws(ClassFailure) {
        path = folder.path + "/class.pem"
        if !FileManager.default.fileExists(atPath: path) { try Self.make(path) }
        let text = Array(FileManager.default.contents(atPath: path) ?? Data())
        guard let digest = OwnCertificate.digest(ofPEM: text) else { throw .uselessKey(path) }
        // The key is in that text: nobody else can know what follows from it.
        let secret = SHA256.digest(of: Array("invitation".utf8), text)
        code = ClassCode(certificate: digest, secret: secret)
    }

    private static func make(_ path: String) throws(ClassFailure) {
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

/// Why there is no class on the network.
package enum ClassFailure: Error, Hashable, CustomStringConvertible {
    case uselessKey(String)
    case unwritable(String, String)
    case notNetwork(String)
    case refused(String)

    package var description: String {
        switch self {
        case .uselessKey(let path):
            "\(path) is no key of a class: remove it, and learners get a new code"
        case .unwritable(let path, let reason): "\(path) cannot be written: \(reason)"
        case .notNetwork(let address):
            "a class listens at tcp://HOST:PORT, not at \(address): learners on this machine come "
                + "through the folder"
        case .refused(let reason): reason
        }
    }
}
