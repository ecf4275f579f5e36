import Basics
import Ciphers
import FoundationEssentials
import Glibc
import SwarmModel

/// The engine to connect to: its address and TLS settings.
///
/// - Source: the Docker CLI's order of precedence: arguments, `DOCKER_HOST`, `DOCKER_CONTEXT`, the
///   current context, the default socket.
package struct EngineTarget: Hashable, Sendable {
    package var address: EngineAddress
    /// The name shown to the user: the Docker context's name, or else the address.
    package var name: String
    package var tls: TLSMaterial?
    /// The environment that is used to find and start `ssh`.
    package var environment: [String: String]
    /// The simulated machine to address when one skep process serves several engines on the same
    /// socket.
    package var machine: String?
    /// The user's headers for every request.
    package var headers: [String: String] = [:]

    package init(
        address: EngineAddress,
        name: String,
        tls: TLSMaterial? = nil,
        environment: [String: String] = [:]
    ) {
        self.address = address
        self.name = name
        self.tls = tls
        self.environment = environment
    }

    /// Returns another manager's engine with the same transport, or `nil` if the transport cannot
    /// reach it.
    package func on(host: String) -> EngineTarget? {
        guard let other = address.on(host: host) else { return nil }
        var target = self
        target.address = other
        target.name = name == address.description ? "\(other)" : "\(name) via \(host)"
        return target
    }

    /// A hint that shows the user where the client and CA certificates came from.
    var certificateAdvice: String {
        name == address.description
            ? "Check that DOCKER_CERT_PATH is the directory with ca.pem, cert.pem and key.pem"
            : "Run docker context inspect \(name) to check its certificates"
    }
}

/// The certificate files for an engine that uses TLS.
///
/// A missing file is `nil`.
package struct TLSMaterial: Hashable, Sendable {
    package var authority: String?
    package var certificate: String?
    package var key: String?
    /// Whether the engine's certificate is verified.
    package var verifies: Bool
}

/// Finds the engine that the Docker CLI would use.
package struct DockerContexts: Sendable {
    private let environment: [String: String]

    package init(environment: [String: String]) { self.environment = environment }

    /// Resolves the engine to connect to.
    ///
    /// - Parameters:
    ///   - host: the address that the user specified.
    ///   - context: the Docker context that the user specified.
    /// - Returns: the engine and its connection settings.
    /// - Throws: ``AttachError`` with a user-facing message.
    package func target(host: String?, context: String?) throws(AttachError) -> EngineTarget {
        var target = try found(host: host, context: context)
        target.environment = environment
        let config = FileManager.default.contents(atPath: directory + "/config.json")
        target.headers = try CustomHeaders.read(
            environment: environment,
            config: config.flatMap { try? JSONValue(bytes: Array($0)) }
        )
        return target
    }

    /// The names of the user's Docker contexts, excluding `default`.
    package var names: [String] {
        let meta = "\(directory)/contexts/meta"
        let entries = (try? FileManager.default.contentsOfDirectory(atPath: meta)) ?? []
        return entries.compactMap { entry -> String? in
            guard let data = FileManager.default.contents(atPath: "\(meta)/\(entry)/meta.json"),
                case .string(let name)? = (try? JSONValue(bytes: Array(data)))?["Name"]
            else { return nil }
            return name
        }.sorted()
    }

    /// Resolves the engine with the Docker CLI's order of precedence.
    ///
    /// - Source: docker/cli: cli/command/cli.go (`resolveContextName`).
    private func found(host: String?, context: String?) throws(AttachError) -> EngineTarget {
        if let host { return try fromEnvironment(host) }
        if let context, !context.isEmpty { return try named(context) }
        if environment["DOCKER_HOST"]?.isEmpty == false { return try named(Self.standard) }
        if let context = environment["DOCKER_CONTEXT"], !context.isEmpty {
            return try named(context)
        }
        return try named(currentContext() ?? Self.standard)
    }

    /// The name of Docker's built-in context, which takes its settings from the environment.
    private static let standard = "default"

    /// Returns the engine at an address, with TLS settings from the environment.
    private func fromEnvironment(_ host: String) throws(AttachError) -> EngineTarget {
        var tls = environmentTLS
        var address = try EngineAddress(host)
        // TLS without a host means the local engine's TCP port instead of its socket.
        if tls != nil, host.allSatisfy(\.isWhitespace) {
            address = .tcp(host: "localhost", port: 2_376)
        }
        if tls == nil, host.lowercased().hasPrefix("https://") {
            tls = TLSMaterial(verifies: true)
        } else if case .tcp = address, let tls, tls.verifies, tls.authority == nil {
            throw .noAuthority(certificateDirectory)
        }
        return EngineTarget(address: address, name: address.description, tls: tls)
    }

    private func named(_ name: String) throws(AttachError) -> EngineTarget {
        if name == Self.standard {
            let host = environment["DOCKER_HOST"] ?? ""
            var target = try fromEnvironment(host)
            if host.isEmpty { target.name = name }
            return target
        }
        let digest = Self.digest(of: name)
        let path = "\(directory)/contexts/meta/\(digest)/meta.json"
        guard let data = FileManager.default.contents(atPath: path) else {
            throw .noSuchContext(name)
        }
        let tree: JSONValue
        do {
            tree = try JSONValue(bytes: Array(data))
        } catch {
            throw .brokenContext(name, "parsing \(path): \(error)")
        }
        guard let endpoint = tree["Endpoints"]?["docker"], endpoint != .null else {
            throw .brokenContext(name, "cannot find docker endpoint in context")
        }
        let skips = endpoint["SkipTLSVerify"]?.flag ?? false
        let certificates = "\(directory)/contexts/tls/\(digest)/docker"
        let asksForTLS = skips || FileManager.default.fileExists(atPath: certificates)
        let tls =
            material(in: certificates, verifies: !skips)
            ?? (asksForTLS ? TLSMaterial(verifies: !skips) : nil)
        return EngineTarget(
            address: try address(of: name, endpoint["Host"]?.text ?? "", isPlain: tls == nil),
            name: name,
            tls: tls
        )
    }

    /// A context's address is stored as typed and used as a URL, so HTTP's default ports apply.
    private func address(
        of context: String,
        _ host: String,
        isPlain: Bool
    ) throws(AttachError) -> EngineAddress {
        guard host.isEmpty || host.contains("://") else {
            throw .brokenContext(context, "unable to parse docker host `\(host)`")
        }
        return try EngineAddress(host, port: isPlain ? 80 : 443)
    }

    /// Returns the hexadecimal SHA-256 digest of a context's name, which Docker uses as its
    /// directory name.
    static func digest(of name: String) -> String {
        SHA256.digest(of: Array(name.utf8)).hexadecimal
    }

    private var directory: String {
        if let directory = environment["DOCKER_CONFIG"], !directory.isEmpty { return directory }
        return home + "/.docker"
    }

    private var home: String {
        if let home = environment["HOME"], !home.isEmpty { return home }
        return getpwuid(getuid()).map { String(cString: $0.pointee.pw_dir) } ?? ""
    }

    /// Throws if the file is damaged, because the default context may be another cluster.
    private func currentContext() throws(AttachError) -> String? {
        let path = directory + "/config.json"
        guard let data = FileManager.default.contents(atPath: path),
            data.contains(where: { $0 > UInt8(ascii: " ") })
        else { return nil }
        guard let tree = try? JSONValue(bytes: Array(data)) else {
            throw .brokenContext(
                "from \(path)",
                "the file is not valid JSON. Fix it, or select an engine with --context or --host"
            )
        }
        return tree["currentContext"]?.text.flatMap { $0.isEmpty ? nil : $0 }
    }

    private var certificateDirectory: String {
        let path = environment["DOCKER_CERT_PATH"] ?? ""
        return path.isEmpty ? directory : path
    }

    private var environmentTLS: TLSMaterial? {
        let verifies = !(environment["DOCKER_TLS_VERIFY"] ?? "").isEmpty
        let asks = verifies || !(environment["DOCKER_TLS"] ?? "").isEmpty
        guard asks else { return nil }
        return material(in: certificateDirectory, verifies: verifies)
            ?? TLSMaterial(verifies: verifies)
    }

    private func material(in directory: String, verifies: Bool) -> TLSMaterial? {
        func file(_ name: String) -> String? {
            let path = "\(directory)/\(name)"
            return FileManager.default.fileExists(atPath: path) ? path : nil
        }
        let found = TLSMaterial(
            authority: file("ca.pem"),
            certificate: file("cert.pem"),
            key: file("key.pem"),
            verifies: verifies
        )
        let hasAny = found.authority != nil || found.certificate != nil || found.key != nil
        return hasAny ? found : nil
    }
}
