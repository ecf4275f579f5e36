package import SwarmModel

/// The keys by which a user leaves a terminal, and its process goes on: ctrl-p ctrl-q, if nobody says otherwise.
package struct DetachKeys: Hashable, Sendable {
    private let keys: [UInt8]
    private var matched = 0

    /// Reads `ctrl-p,ctrl-q` and the like.
    ///
    /// - Throws: 400 for what is no key.
    package init(_ text: String) throws(EngineError) {
        let words = (text.isEmpty ? "ctrl-p,ctrl-q" : text).split(separator: ",").map(String.init)
        var keys: [UInt8] = []
        for word in words {
            if word.utf8.count == 1, let byte = word.utf8.first {
                keys.append(byte)
            } else if word.hasPrefix("ctrl-"), let byte = word.utf8.last, word.utf8.count == 6,
                (0x40...0x7F).contains(byte)
            {
                keys.append(byte & 0x1F)
            } else {
                throw EngineError(
                    status: 400,
                    message: "Invalid detach keys (\(text)) provided"
                )
            }
        }
        // Nothing but commas names none.
        guard !keys.isEmpty else {
            throw EngineError(status: 400, message: "Invalid detach keys (\(text)) provided")
        }
        self.keys = keys
    }

    /// Takes typed bytes in.
    ///
    /// - Returns: those that are for the process, and whether the user has left.
    package mutating func take(_ bytes: [UInt8]) -> (rest: [UInt8], hasLeft: Bool) {
        var rest: [UInt8] = []
        for byte in bytes {
            if byte == keys[matched] {
                matched += 1
                if matched == keys.count { return (rest, true) }
                continue
            }
            // What looked like them was typed for the process.
            rest += keys[..<matched]
            matched = byte == keys[0] ? 1 : 0
            if matched == 0 { rest.append(byte) }
        }
        return (rest, false)
    }
}
