package import Basics

/// A container ID of 64 hexadecimal digits.
package struct ContainerID: Hashable, Comparable, Sendable, LosslessStringConvertible {
    // Four fields instead of an array, which would cost an allocation for every task.
    private let first: UInt64
    private let second: UInt64
    private let third: UInt64
    private let fourth: UInt64

    package init(using generator: inout SeededGenerator) {
        first = generator.next()
        second = generator.next()
        third = generator.next()
        fourth = generator.next()
    }

    private init?(_ words: [UInt64]) {
        guard words.count == 4 else { return nil }
        (first, second, third, fourth) = (words[0], words[1], words[2], words[3])
    }

    package init?(_ description: String) {
        guard description.utf8.count == 64 else { return nil }
        var rest = Substring(description)
        var words: [UInt64] = []
        while !rest.isEmpty {
            guard let word = UInt64(rest.prefix(16), radix: 16) else { return nil }
            words.append(word)
            rest = rest.dropFirst(16)
        }
        self.init(words)
    }

    package static func < (lhs: Self, rhs: Self) -> Bool {
        (lhs.first, lhs.second, lhs.third, lhs.fourth)
            < (rhs.first, rhs.second, rhs.third, rhs.fourth)
    }

    private var words: [UInt64] { [first, second, third, fourth] }

    package var description: String {
        words.map { $0.hexadecimal(width: 16) }.joined()
    }

    /// The first twelve digits, as shown in lists.
    package var short: String { String(description.prefix(12)) }
}

/// Encoded as an array of four 64-bit words.
extension ContainerID: Codable {
    private enum CodingKeys: CodingKey {
        case words
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        guard let id = Self(try fields.decode([UInt64].self, forKey: .words)) else {
            throw DecodingError.dataCorruptedError(
                forKey: .words,
                in: fields,
                debugDescription: "a container ID must have four 64-bit words"
            )
        }
        self = id
    }

    package func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encode(words, forKey: .words)
    }
}

extension ContainerID {
    /// Finds a container by its ID, its name or an ID prefix, and throws if the prefix is ambiguous.
    package static func find<Container>(
        _ reference: String,
        in containers: some Collection<Container>,
        by names: (Container) -> (id: ContainerID, name: String)
    ) throws(EngineError) -> Container? {
        let text = reference.trimmingPrefix("/")
        let exact = containers.first { names($0).id.description == text }
        if let found = exact ?? containers.first(where: { names($0).name == text }) { return found }
        let found = containers.filter { !text.isEmpty && names($0).id.description.hasPrefix(text) }
        guard found.count > 1 else { return found.first }
        let message = "multiple IDs found with provided prefix: \(reference)"
        throw EngineError(status: 400, message: message)
    }
}
