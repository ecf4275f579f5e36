import Basics
import SwarmModel

/// The user, host and port of an `ssh` connection.
///
/// - Source: `ssh://[USER@]HOST[:PORT][/PATH]`, where PATH is a socket (docker/cli:
///   cli/connhelper).
package struct SSHDestination: Hashable, Sendable, CustomStringConvertible {
    package var user: String?
    package var host: String
    package var port: Int?
    /// A remote socket to use instead of the remote `docker` command's default.
    package var socket: String?
    /// The jump hosts, in the format of `ssh -J`.
    package var jump: String?

    /// Creates a destination from any host name that `ssh` accepts.
    ///
    /// - Throws: ``AttachError`` if `ssh` would read the name as an option, or a shell as more
    ///   than one word. Nodes choose their own names, and a name may be passed to a `ProxyCommand`.
    package init(host: String, user: String? = nil) throws(AttachError) {
        let isWord = host.utf8.allSatisfy { $0 > 0x20 && !Self.shellCharacters.contains($0) }
        guard !host.isEmpty, isWord, !host.hasPrefix("-"), user?.hasPrefix("-") != true else {
            throw Self.rejection("invalid host \"\(host)\"")
        }
        self.host = host
        self.user = user
    }

    /// Shell metacharacters.
    ///
    /// Only newer versions of `ssh` reject them in host names.
    private static let shellCharacters = Set("'`\"$\\;&<>|(){}".utf8)

    /// Parses the text after `ssh://` with docker's errors, where `URLComponents` returns only `nil`.
    init(_ rest: String) throws(AttachError) {
        if let mark = rest.firstIndex(of: "#") {
            let fragment = rest[rest.index(after: mark)...]
            throw Self.rejection("fragments are not allowed: \"\(fragment)\"")
        }
        if let mark = rest.firstIndex(of: "?") {
            let query = rest[rest.index(after: mark)...]
            throw Self.rejection("query parameters are not allowed: \"\(query)\"")
        }
        var authority = String(rest.prefix { $0 != "/" })
        let path = Self.unescaped(rest.dropFirst(authority.count))
        if let separator = authority.lastIndex(of: "@") {
            let name = authority[..<separator]
            guard !name.contains(":") else {
                throw Self.rejection("plain-text password is not supported")
            }
            user = name.isEmpty ? nil : Self.unescaped(name)
            authority = String(authority[authority.index(after: separator)...])
        }
        guard let (host, port) = EngineAddress.hostAndPort(authority) else {
            throw Self.rejection("invalid port after host \"\(authority)\"")
        }
        guard !host.isEmpty else { throw Self.rejection("hostname is empty") }
        // `ssh` would treat an argument that starts with a dash as an option.
        guard !host.hasPrefix("-"), user?.hasPrefix("-") != true else {
            throw Self.rejection("\"\(rest)\" begins with a dash")
        }
        self.host = host
        self.port = port
        socket = path.allSatisfy { $0 == "/" } ? nil : path
    }

    private static func rejection(_ message: String) -> AttachError {
        .badAddress("ssh host connection is not valid: invalid SSH URL: \(message)")
    }

    private static func unescaped(_ text: Substring) -> String {
        percentDecoded(text) ?? String(text)
    }

    package var description: String {
        (user.map { $0 + "@" } ?? "") + host + (port.map { ":\($0)" } ?? "") + (socket ?? "")
    }

    /// Returns the `ssh` arguments, which disable prompts and leave host key checking to the user's
    /// settings.
    ///
    /// - Parameters:
    ///   - master: the control socket of the shared connection, or `nil` to use the user's
    ///     settings.
    ///   - address: the address to forward to from the remote host, or `nil` for its engine.
    /// - Returns: the arguments, without the program name.
    func arguments(sharedBy master: String? = nil, toward address: String? = nil) -> [String] {
        if let address { return options(sharedBy: master) + ["-W", address] + location }
        // The remote shell receives all arguments as one line.
        let host = socket.map { ["--host", ShellQuoting.quoted("unix://" + $0)] } ?? []
        return options(sharedBy: master) + location + ["docker"] + host + ["system", "dial-stdio"]
    }

    /// Returns the arguments that run a line in the remote user's shell.
    func arguments(sharedBy master: String?, running line: String) -> [String] {
        options(sharedBy: master) + location + [line]
    }

    private func options(sharedBy master: String?) -> [String] {
        var argv = ["-o", "BatchMode=yes", "-o", "ConnectTimeout=10"]
        if let master {
            // Detect dead connections, and let the shared ssh connection close soon if skep is
            // killed.
            argv += [
                "-o", "ControlMaster=auto", "-o", "ControlPath=\(master)", "-o",
                "ControlPersist=60",
                "-o", "ServerAliveInterval=5", "-o", "ServerAliveCountMax=2",
            ]
        }
        return argv + ["-T"]
    }

    /// The arguments that make `ssh` print its effective settings for this host.
    var settingsArguments: [String] { ["-G"] + location }

    /// Returns the arguments that close the shared connection.
    func endArguments(of master: String) -> [String] {
        ["-o", "ControlPath=\(master)", "-O", "exit"] + location
    }

    private var location: [String] {
        var arguments: [String] = []
        if let jump { arguments += ["-J", jump] }
        if let user { arguments += ["-l", user] }
        if let port { arguments += ["-p", "\(port)"] }
        // `ssh` expects IPv6 addresses without brackets.
        return arguments + ["--", host.filter { $0 != "[" && $0 != "]" }]
    }

    /// The command that a user can run to test the connection, such as `ssh -p 2222 ann@node4`.
    package var typed: String {
        let options =
            (jump.map { "-J \(ShellQuoting.quoted($0)) " } ?? "") + (port.map { "-p \($0) " } ?? "")
        let name =
            (user.map { ShellQuoting.quoted($0) + "@" } ?? "")
            + ShellQuoting.quoted(host.filter { $0 != "[" && $0 != "]" })
        return "ssh \(options)\(name)"
    }
}
