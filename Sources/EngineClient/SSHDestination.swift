import SwarmModel

/// Whom `ssh` is asked for.
///
/// - Source: `ssh://[USER@]HOST[:PORT][/PATH]`, the path being a socket's (docker/cli:
///   cli/connhelper).
package struct SSHDestination: Hashable, Sendable, CustomStringConvertible {
    package var user: String?
    package var host: String
    package var port: Int?
    /// A socket on the other side, instead of the one that its `docker` takes.
    package var socket: String?
    /// Hosts on the way there, as `ssh -J` takes them.
    package var jump: String?

    /// Somebody on a host, by whatever name `ssh` knows it.
    ///
    /// - Throws: ``AttachFailure`` for what `ssh` would take for an option, or a shell for
    ///   more than a word: nodes name themselves, and a `ProxyCommand` may be told the name.
    package init(host: String, user: String? = nil) throws(AttachFailure) {
        let isWord = host.utf8.allSatisfy { $0 > 0x20 && !Self.shellSigns.contains($0) }
        guard !host.isEmpty, isWord, !host.hasPrefix("-"), user?.hasPrefix("-") != true else {
            throw Self.refusal("\"\(host)\" is no host")
        }
        self.host = host
        self.user = user
    }

    /// What shells give a meaning; only newer versions of `ssh` refuse such names themselves.
    private static let shellSigns = Set("'`\"$\\;&<>|(){}".utf8)

    /// Reads what follows `ssh://`.
    init(_ rest: String) throws(AttachFailure) {
        if let mark = rest.firstIndex(of: "#") {
            let fragment = rest[rest.index(after: mark)...]
            throw Self.refusal("fragments are not allowed: \"\(fragment)\"")
        }
        if let mark = rest.firstIndex(of: "?") {
            let query = rest[rest.index(after: mark)...]
            throw Self.refusal("query parameters are not allowed: \"\(query)\"")
        }
        var authority = String(rest.prefix { $0 != "/" })
        let path = Self.unescaped(String(rest.dropFirst(authority.count)))
        if let sign = authority.lastIndex(of: "@") {
            let name = authority[..<sign]
            guard !name.contains(":") else {
                throw Self.refusal("plain-text password is not supported")
            }
            user = name.isEmpty ? nil : Self.unescaped(String(name))
            authority = String(authority[authority.index(after: sign)...])
        }
        guard let (host, port) = EngineAddress.hostAndPort(authority) else {
            throw Self.refusal("invalid port after host \"\(authority)\"")
        }
        guard !host.isEmpty else { throw Self.refusal("hostname is empty") }
        // A word that begins with a dash would be an option to ssh.
        guard !host.hasPrefix("-"), user?.hasPrefix("-") != true else {
            throw Self.refusal("\"\(rest)\" begins with a dash")
        }
        self.host = host
        self.port = port
        socket = path.allSatisfy { $0 == "/" } ? nil : path
    }

    private static func refusal(_ words: String) -> AttachFailure {
        .badAddress("ssh host connection is not valid: invalid SSH URL: \(words)")
    }

    /// A part of a URL with what `%20` and the like stand for.
    private static func unescaped(_ text: String) -> String {
        var bytes: [UInt8] = []
        var rest = Array(text.utf8)[...]
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), rest.count >= 2,
                let code = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            {
                bytes.append(code)
                rest = rest.dropFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    package var description: String {
        (user.map { $0 + "@" } ?? "") + host + (port.map { ":\($0)" } ?? "") + (socket ?? "")
    }

    /// What `ssh` is started with: never a question, host keys as the user's settings have them.
    ///
    /// - Parameters:
    ///   - master: the socket of the connection that all share; `nil` as the user's settings say.
    ///   - address: what the other side carries the bytes on to; `nil` = to its engine.
    /// - Returns: the words after the program's name.
    func arguments(sharedBy master: String? = nil, toward address: String? = nil) -> [String] {
        var words = ["-o", "BatchMode=yes", "-o", "ConnectTimeout=10"]
        if let master {
            // Whoever is cut off is noticed, and nothing outlives a program that was killed for long.
            words += [
                "-o", "ControlMaster=auto", "-o", "ControlPath=\(master)", "-o",
                "ControlPersist=60",
                "-o", "ServerAliveInterval=5", "-o", "ServerAliveCountMax=2",
            ]
        }
        if let address { return words + ["-T", "-W", address] + place }
        words += ["-T"] + place + ["docker"]
        if let socket { words += ["--host", Self.quoted("unix://" + socket)] }
        return words + ["system", "dial-stdio"]
    }

    /// What asks `ssh` for the settings that hold for this host.
    var settingsArguments: [String] { ["-G"] + place }

    /// What ends the connection that all share.
    func endArguments(of master: String) -> [String] {
        ["-o", "ControlPath=\(master)", "-O", "exit"] + place
    }

    private var place: [String] {
        var words: [String] = []
        if let jump { words += ["-J", jump] }
        if let user { words += ["-l", user] }
        if let port { words += ["-p", "\(port)"] }
        // An address in brackets is bare to ssh.
        return words + ["--", host.filter { $0 != "[" && $0 != "]" }]
    }

    /// What a user types to see for themselves what `ssh` says: `ssh -p 2222 ann@node4`.
    package var typed: String {
        let options =
            (jump.map { "-J \(Self.quoted($0)) " } ?? "") + (port.map { "-p \($0) " } ?? "")
        let name =
            (user.map { Self.quoted($0) + "@" } ?? "")
            + Self.quoted(host.filter { $0 != "[" && $0 != "]" })
        return "ssh \(options)\(name)"
    }

    /// One word to the shell on the other side, which gets all of them in one line.
    private static func quoted(_ word: String) -> String {
        let isPlain = word.utf8.allSatisfy { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                UInt8(ascii: "-")...UInt8(ascii: ":"), UInt8(ascii: "_"):
                true
            default: false
            }
        }
        if isPlain { return word }
        return "'" + word.unicodeScalars.map { $0 == "'" ? #"'\''"# : String($0) }.joined() + "'"
    }
}
