package import Basics

/// What a process cannot know by itself.
package enum ShellQuestion: Codable, Hashable, Sendable {
    /// What `nslookup` prints for a name.
    case lookUp(String)
    /// The address that a name stands for: on the output, or why there is none as an error.
    case address(of: String)
    /// Whether an echo comes back from an address; the code says it.
    case echo(from: String)
    /// What `wget` or `curl` gets.
    case fetch(ShellFetch)
    /// What a secret holds.
    case secret(SecretID)
    /// Send the container's first process a signal.
    case signalFirst(UInt8)
}

/// What a command printed, and how it ended.
package struct ShellOutput: Codable, Hashable, Sendable {
    package var out: [UInt8] = []
    package var error: [UInt8] = []
    package var code: Int32 = 0

    package init(out: [UInt8] = [], error: [UInt8] = [], code: Int32 = 0) {
        self.out = out
        self.error = error
        self.code = code
    }

    package static func out(_ text: String) -> ShellOutput { ShellOutput(out: Array(text.utf8)) }

    package static func bytes(_ bytes: [UInt8]) -> ShellOutput { ShellOutput(out: bytes) }

    package static func error(_ text: String, code: Int32) -> ShellOutput {
        ShellOutput(error: Array(text.utf8), code: code)
    }
}

/// A page that `wget` or `curl` asks for.
package struct ShellFetch: Codable, Hashable, Sendable {
    package let tool: String
    package let host: String
    /// `nil` = the usual one.
    package let port: UInt32?
    package let path: String
    /// Whether the head of the answer is wanted, too.
    package let showsHead: Bool
    /// Whether a status of 400 or more is a failure.
    package let failsOnStatus: Bool

    /// Reads `[http://]HOST[:PORT][/PATH]`; `nil` for anything else.
    init?(tool: String, address: String, showsHead: Bool = false, failsOnStatus: Bool) {
        var rest = address[...]
        if rest.hasPrefix("http://") { rest = rest.dropFirst(7) }
        guard !rest.contains("://") else { return nil }
        let slash = rest.firstIndex(of: "/") ?? rest.endIndex
        let place = rest[..<slash].split(separator: ":", omittingEmptySubsequences: false)
        guard let host = place.first, !host.isEmpty, place.count <= 2 else { return nil }
        if place.count == 2 {
            guard let number = UInt32(place[1]), (1...65_535).contains(number) else { return nil }
            port = number
        } else {
            port = nil
        }
        self.tool = tool
        self.host = String(host)
        path = slash < rest.endIndex ? String(rest[slash...]) : "/"
        self.showsHead = showsHead
        self.failsOnStatus = failsOnStatus
    }

    /// The same page of an address.
    init(_ other: ShellFetch, host: String) {
        tool = other.tool
        self.host = host
        port = other.port
        path = other.path
        showsHead = other.showsHead
        failsOnStatus = other.failsOnStatus
    }
}
