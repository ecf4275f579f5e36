import Basics
import FoundationEssentials
import POSIX
package import SwarmModel

/// Finds the credentials that the Docker CLI would use for a registry.
///
/// Credentials are never cached, because `docker login` may change them at any time.
///
/// - Source: docker/cli `cli/config/configfile/file.go`: `GetAuthConfig`, and `cli/config/credentials`.
package struct RegistryLogins: Sendable {
    private let environment: [String: String]
    /// The timeout for a credential helper, which may need to prompt the user.
    private let timeout: Duration

    package init(environment: [String: String], timeout: Duration = .seconds(30)) {
        self.environment = environment
        self.timeout = timeout
    }

    /// Returns the credentials for an image's registry, which are empty if there is no login.
    ///
    /// - Returns: the credentials, and warnings about sources that were ignored.
    /// - Throws: an error if the credentials cannot be loaded. The message never contains them.
    package func credentials(
        for image: ImageReference
    ) async throws(EngineError) -> (credentials: RegistryCredentials, warnings: [String]) {
        let key = Self.key(of: image.domain)
        var warnings: [String] = []
        if let text = environment[EnvironmentLogins.name], !text.isEmpty {
            if let logins = EnvironmentLogins(text) {
                if let login = logins.all[key] { return (login.credentials, []) }
            } else {
                warnings.append(EnvironmentLogins.rejection)
            }
        }
        let config = try configuration()
        guard let program = config.program(for: key) ?? standardProgram(config) else {
            let login = try config.login(to: key)
            return (login?.credentials ?? RegistryCredentials(), warnings)
        }
        // Helpers cannot store a registry token, so it comes from the file.
        let registryToken = (try? config.login(to: key))?.registryToken ?? ""
        let helper = CredentialProgram(name: program, environment: environment, timeout: timeout)
        var login = try await helper.login(to: key) ?? RegistryLogin()
        login.registryToken = registryToken
        return (login.credentials, warnings)
    }

    /// Returns the key under which a registry's login is stored.
    ///
    /// - Source: docker/cli `cli/config/configfile/file.go`: `getAuthConfigKey`.
    private static func key(of domain: String) -> String {
        domain == ImageReference.hub ? "https://index.docker.io/v1/" : domain
    }

    private func configuration() throws(EngineError) -> DockerConfigFile {
        let directory = environment["DOCKER_CONFIG"] ?? ""
        let path =
            (directory.isEmpty ? (environment["HOME"] ?? "") + "/.docker" : directory)
            + "/config.json"
        return try DockerConfigFile(at: path)
    }

    /// Returns the helper that Docker uses by default on Linux when its configuration has no
    /// logins.
    ///
    /// - Source: docker/cli `cli/config/credentials/default_store.go`: `DetectDefaultStore`.
    private func standardProgram(_ config: DockerConfigFile) -> String? {
        guard !config.hasLogins else { return nil }
        let path = environment["PATH"] ?? ""
        let name = SpawnedProcess.find("pass", on: path) == nil ? "secretservice" : "pass"
        return SpawnedProcess.find(CredentialProgram.prefix + name, on: path) == nil ? nil : name
    }
}

/// Logins from an environment variable, which take precedence over files and helpers.
///
/// - Source: docker/cli `cli/config/configfile/file.go`: `parseEnvConfig`.
struct EnvironmentLogins: Sendable {
    static let name = "DOCKER_AUTH_CONFIG"
    static let rejection =
        "ignoring \(name): it may only contain auths, with a single auth field for each registry"

    let all: [String: RegistryLogin]

    /// Parses the variable, or returns `nil` if Docker would ignore it entirely.
    init?(_ text: String) {
        guard let tree = try? JSONValue(bytes: Array(text.utf8)), case .object(let fields) = tree,
            fields.allSatisfy({ $0.key.lowercased() == "auths" })
        else { return nil }
        var all: [String: RegistryLogin] = [:]
        for entry in tree["auths"]?.members ?? [] {
            guard entry.value.members.allSatisfy({ $0.key.lowercased() == "auth" }),
                entry.value["auth"]?.text?.isEmpty == false,
                let login = try? RegistryLogin(entry.value, for: entry.key, in: Self.name)
            else { return nil }
            all[entry.key] = login
        }
        self.all = all
    }
}

/// The registry settings in the Docker CLI's configuration file.
struct DockerConfigFile: Sendable {
    private let path: String
    private let tree: JSONValue

    /// Reads the file.
    ///
    /// A missing file counts as empty.
    init(at path: String) throws(EngineError) {
        self.path = path
        guard FileManager.default.fileExists(atPath: path) else {
            tree = .object([])
            return
        }
        guard let data = FileManager.default.contents(atPath: path) else {
            throw .unusableLogin("cannot read \(path)")
        }
        do {
            tree = try data.isEmpty ? .object([]) : JSONValue(bytes: Array(data))
        } catch {
            throw .unusableLogin("\(path) is not valid JSON")
        }
    }

    var hasLogins: Bool {
        !(tree["credsStore"]?.text ?? "").isEmpty || tree["credHelpers"]?.members.isEmpty == false
            || tree["auths"]?.members.isEmpty == false
    }

    /// Returns the registry's credential helper or the default store, or `nil` if logins are in
    /// this file.
    ///
    /// - Source: docker/cli `cli/config/configfile/file.go`: `getConfiguredCredentialStore`.
    func program(for key: String) -> String? {
        let own = tree["credHelpers"]?.members.last { $0.key == key }?.value.text
        let name = own ?? tree["credsStore"]?.text ?? ""
        return name.isEmpty ? nil : name
    }

    /// Returns the login stored in the file itself, also matching legacy forms of the registry
    /// name.
    ///
    /// - Source: docker/cli `cli/config/credentials/file_store.go`: `Get`.
    func login(to key: String) throws(EngineError) -> RegistryLogin? {
        let all = tree["auths"]?.members ?? []
        let found =
            all.last { $0.key == key }
            ?? all.sorted { $0.key < $1.key }.first { RegistryHost.name(of: $0.key) == key }
        return try found.map { entry throws(EngineError) in
            try RegistryLogin(entry.value, for: entry.key, in: path)
        }
    }
}

/// One registry's credentials from Docker's configuration or a credential helper.
struct RegistryLogin: Sendable {
    var username = ""
    var password = ""
    var server = ""
    var identityToken = ""
    var registryToken = ""

    var credentials: RegistryCredentials {
        RegistryCredentials(
            username: username,
            password: password,
            server: server,
            identityToken: identityToken,
            registryToken: registryToken
        )
    }
}

extension RegistryLogin {
    /// Parses an entry of `auths`.
    ///
    /// Its `auth` field overrides the user name and password.
    ///
    /// - Source: docker/cli `cli/config/configfile/file.go`: `LoadFromReader`, `decodeAuth`.
    init(_ entry: JSONValue, for key: String, in location: String) throws(EngineError) {
        username = entry["username"]?.text ?? ""
        password = entry["password"]?.text ?? ""
        server = key
        identityToken = entry["identitytoken"]?.text ?? ""
        registryToken = entry["registrytoken"]?.text ?? ""
        guard let both = entry["auth"]?.text, !both.isEmpty else { return }
        guard let bytes = Base64.decode(both), let colon = bytes.firstIndex(of: UInt8(ascii: ":")),
            colon > 0
        else {
            throw .unusableLogin(
                """
                invalid auth for \(RegistryHost.name(of: key)) in \(location): expected a \
                base64-encoded username:password
                """
            )
        }
        username = String(decoding: bytes[..<colon], as: UTF8.self)
        let rest = bytes[(colon + 1)...].drop { $0 == 0 }
        password = String(decoding: rest.reversed().drop { $0 == 0 }.reversed(), as: UTF8.self)
    }
}

/// Normalizes registry names from old configurations, which include a scheme and a path.
enum RegistryHost {
    /// - Source: docker/cli `cli/config/credentials/file_store.go`: `ConvertToHostname`.
    static func name(of text: String) -> String {
        guard let scheme = text.firstRange(of: "://") else {
            return String(text.prefix { $0 != "/" })
        }
        let authority = text[scheme.upperBound...].prefix { !"/?#".contains($0) }
        // Strip a user name before the host.
        let host = authority.split(separator: "@", omittingEmptySubsequences: false).last ?? ""
        guard !host.isEmpty else { return String(text.prefix { $0 != "/" }) }
        return bracketed(String(host))
    }

    /// An IPv6 address is bracketed only if a port follows.
    private static func bracketed(_ host: String) -> String {
        if host.hasPrefix("[") {
            return host.hasSuffix("]") ? String(host.dropFirst().dropLast()) : host
        }
        guard host.count(where: { $0 == ":" }) > 1, let colon = host.lastIndex(of: ":") else {
            return host.hasSuffix(":") ? String(host.dropLast()) : host
        }
        let port = host[host.index(after: colon)...]
        let isPort = !port.isEmpty && port.allSatisfy { "0"..."9" ~= $0 }
        return isPort ? "[\(host[..<colon])]:\(port)" : host
    }
}

extension EngineError {
    /// An error for credentials that cannot be loaded.
    ///
    /// No request was sent.
    static func unusableLogin(_ why: String) -> EngineError {
        EngineError(status: 400, message: loginProblem + why)
    }

    private static let loginProblem = "error getting credentials: "

    /// Whether this error means that credentials could not be loaded.
    var isAboutLogins: Bool { message.hasPrefix(Self.loginProblem) }
}
