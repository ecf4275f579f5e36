package import SwarmModel

/// The key sequence that detaches from a terminal and leaves its process running.
///
/// The default is ctrl-p ctrl-q.
package struct DetachKeys: Hashable, Sendable {
    private let keys: [UInt8]
    private var matched = 0

    /// Parses a sequence such as `ctrl-p,ctrl-q`.
    ///
    /// - Throws: 400 for an invalid key.
    package init(_ text: String) throws(EngineError) {
        let fields = (text.isEmpty ? "ctrl-p,ctrl-q" : text).split(separator: ",").map(String.init)
        var keys: [UInt8] = []
        for word in fields {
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
        // A value that consists only of commas has no keys.
        guard !keys.isEmpty else {
            throw EngineError(status: 400, message: "Invalid detach keys (\(text)) provided")
        }
        self.keys = keys
    }

    /// Processes typed bytes.
    ///
    /// - Returns: the bytes to forward to the process, and whether the user detached.
    package mutating func take(_ bytes: [UInt8]) -> (rest: [UInt8], hasLeft: Bool) {
        var rest: [UInt8] = []
        for byte in bytes {
            if byte == keys[matched] {
                matched += 1
                if matched == keys.count { return (rest, true) }
                continue
            }
            // Forward the partial match, because it turned out to be ordinary input.
            rest += keys[..<matched]
            matched = byte == keys[0] ? 1 : 0
            if matched == 0 { rest.append(byte) }
        }
        return (rest, false)
    }
}
