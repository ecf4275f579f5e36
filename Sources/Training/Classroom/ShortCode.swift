import Basics
import Ciphers
import SwarmModel

/// A class code of 16 characters, which a learner exchanges for the full ``ClassCode``.
///
/// The code is 80 bits of a slow hash of the trainer's certificate and a private seed.
///
/// 1. The learner sends a slow hash of the code and of the certificate that the server presented. An
///    impostor cannot relay it, because the trainer's certificate is different.
/// 2. The trainer returns the seed, from which the learner recomputes the code. Knowing the code is
///    therefore not enough to pose as the trainer with another certificate.
package struct ShortCode: Hashable, Sendable, LosslessStringConvertible {
    /// Crockford's base 32, which has no I, L, O or U.
    private static let alphabet = Array("0123456789abcdefghjkmnpqrstvwxyz")
    private static let length = 16
    private static let rounds: Int32 = 1 << 19

    private let characters: [Character]

    init(certificate digest: [UInt8], seed: String) {
        characters = SHA256.stretch(seed, salt: Array("code".utf8) + digest, rounds: Self.rounds)
            .prefix(Self.length).map { Self.alphabet[Int($0 % 32)] }
    }

    /// Parses a code in any case and grouping, and corrects the letters that look like digits.
    package init?(_ description: String) {
        let digits: [Character: Character] = ["i": "1", "l": "1", "o": "0"]
        characters = description.lowercased().filter { $0 != "-" && $0 != " " }.map {
            digits[$0] ?? $0
        }
        guard characters.count == Self.length, characters.allSatisfy(Self.alphabet.contains) else {
            return nil
        }
    }

    package var description: String {
        stride(from: 0, to: Self.length, by: 4).map { String(characters[$0..<$0 + 4]) }.joined(
            separator: "-"
        )
    }

    /// Returns the proof that a learner knows the code, which is valid for only one certificate.
    func proof(for digest: [UInt8]) -> String {
        let key = SHA256.stretch(
            String(characters),
            salt: Array("proof".utf8) + digest,
            rounds: Self.rounds
        )
        return Base36.text(of: Array(key.prefix(16)), length: 25)
    }
}
