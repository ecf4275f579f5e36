package import Basics

/// A request from a process to the cluster.
package enum ShellQuestion: Codable, Hashable, Sendable {
    /// Requests the output of `nslookup` for a name.
    case lookUp(String)
    /// Resolves a name.
    ///
    /// The response has the address on stdout or the reason for failure on stderr.
    case address(of: String)
    /// Pings an address.
    ///
    /// The exit code indicates whether it replied.
    case echo(from: String)
    /// An HTTP request from `wget` or `curl`.
    case fetch(ShellFetch)
    /// Requests the content of a secret.
    case secret(SecretID)
    /// Sends a signal to the container's PID 1.
    case signalFirst(UInt8)
}

/// The output and exit code of a command.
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

/// An HTTP request from `wget` or `curl`.
package struct ShellFetch: Codable, Hashable, Sendable {
    package let tool: String
    package let host: String
    /// `nil` for the default port.
    package let port: UInt32?
    package let path: String
    /// Whether to print the response headers in addition to the body.
    package let showsHead: Bool
    /// Whether a status of 400 or more is a failure.
    package let failsOnStatus: Bool

    /// Parses `[http://]HOST[:PORT][/PATH]`.
    ///
    /// Returns `nil` for anything else.
    init?(tool: String, address: String, showsHead: Bool = false, failsOnStatus: Bool) {
        var rest = address[...]
        if rest.hasPrefix("http://") { rest = rest.dropFirst(7) }
        guard !rest.contains("://") else { return nil }
        let slash = rest.firstIndex(of: "/") ?? rest.endIndex
        let location = rest[..<slash].split(separator: ":", omittingEmptySubsequences: false)
        guard let host = location.first, !host.isEmpty, location.count <= 2 else { return nil }
        if location.count == 2 {
            guard let number = UInt32(location[1]), (1...65_535).contains(number) else {
                return nil
            }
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

    init(_ other: ShellFetch, host: String) {
        tool = other.tool
        self.host = host
        port = other.port
        path = other.path
        showsHead = other.showsHead
        failsOnStatus = other.failsOnStatus
    }
}
