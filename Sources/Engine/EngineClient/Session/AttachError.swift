/// The reasons why skep cannot attach to an engine, each with a message that suggests a fix.
package enum AttachError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The engine address cannot be parsed.
    ///
    /// Carries Docker's error message.
    case badAddress(String)
    case notSupported(String, String)
    /// A custom header from this source is invalid.
    case badHeader(String)
    case noSuchContext(String)
    case brokenContext(String, String)
    /// The local `ssh` program is missing or failed.
    case noShell(String, SSHFailure)
    case noSocket(String)
    case notAllowed(String)
    case unreachable(String, String)
    /// The engine responds but cannot report the state of its swarm.
    case helpless(String, String)
    /// The engine is a manager that has been without a leader for longer than an election takes.
    case noLeader(QuorumReport)
    /// One side rejected the other's certificate.
    case refusedCertificate(String, String)
    /// TLS verification is requested, but the directory has no CA certificate.
    case noAuthority(String)
    case needsCertificate(String)
    case speaksPlainly(String)
    case noEngine(String, String)
    case tooOld(String, String)
    case notManager(String)
    /// The manager has restarted with autolock, and cannot read the swarm's state without the key.
    case locked(String)
    /// The engine's swarm component has stopped.
    ///
    /// Carries the address and the engine's error.
    case swarmFailed(String, String)
    /// The node is still starting or joining, so its role is not known.
    case swarmPending(String)
    case inactive(String)
    /// An error in skep itself rather than the engine.
    ///
    /// Carries the complete message.
    case console(String)

    package var description: String {
        switch self {
        case .badAddress(let message):
            "\(message): use unix:///path/to/docker.sock, tcp://HOST:PORT or ssh://USER@HOST"
        case .notSupported(let what, let instead): "\(what) is not supported: \(instead)"
        case .badHeader(let source):
            "invalid header in \(source): each header needs a name, and a value on one line"
        case .noSuchContext(let name):
            "context \"\(name)\": context not found: run docker context ls to list contexts"
        case .brokenContext(let name, let why): "cannot read docker context \(name): \(why)"
        case .noShell(let address, let failure):
            "cannot connect to \(address) over ssh: \(failure.message)"
                + "\(failure.message.hasSuffix(".") ? "" : ".") \(failure.fix). "
                + "Test it with: ssh -o BatchMode=yes HOST docker version"
        case .noSocket(let address):
            "no engine found at \(address): is the Docker daemon running? Run docker "
                + "context ls to list other engines" + Self.homeHint(address)
        case .notAllowed(let address):
            "permission denied for \(address): add your user to the docker group, or use sudo"
        case .unreachable(let address, let why):
            "cannot connect to the Docker daemon at \(address): \(why). Is the docker daemon running?"
        case .helpless(let address, let why):
            "the engine at \(address) cannot report the state of its swarm: \(why)"
        case .noLeader(let report): report.description
        case .refusedCertificate(let address, let why):
            "TLS verification failed for the engine at \(address): \(why)"
        case .noAuthority(let directory):
            "cannot verify the engine because \(directory) has no ca.pem: set "
                + "DOCKER_CERT_PATH to the directory that contains ca.pem, cert.pem and key.pem"
                + Self.homeHint(directory)
        case .needsCertificate(let address):
            "the engine at \(address) requires TLS: set DOCKER_TLS_VERIFY=1 and "
                + "DOCKER_CERT_PATH, or attach with --context"
        case .speaksPlainly(let address):
            """
            the server at \(address) does not use TLS: unset DOCKER_TLS_VERIFY to connect \
            without it
            """
        case .noEngine(let address, let why): "\(address) is not a Docker engine: \(why)"
        case .tooOld(let address, let version):
            """
            the engine at \(address) has API version \(version), but skep requires 1.41 (Docker \
            20.10) or later
            """
        case .locked(let address):
            "the engine at \(address) is locked because the swarm uses autolock: run docker swarm "
                + "unlock on it, and enter the unlock key"
        case .notManager(let address):
            "the engine at \(address) is a worker: attach to a manager (docker node ls on "
                + "a manager lists them)"
        case .swarmFailed(let address, let error):
            "the engine at \(address) cannot start its swarm: \(SwarmStartFailure(error: error))"
        case .swarmPending(let address):
            "the engine at \(address) is still connecting to its swarm. If this lasts, check that "
                + "the managers are running and that it can reach them (TCP port 2377 by default)."
        case .inactive(let address):
            "the engine at \(address) is not part of a swarm: run docker swarm init to create one"
        case .console(let message): message
        }
    }

    /// Returns advice if the path contains an unexpanded `~`, which shells expand only at the start
    /// of a word.
    private static func homeHint(_ path: String) -> String {
        path.hasPrefix("~") || path.contains("://~")
            ? ". The shell did not expand ~ in this path: use $HOME instead" : ""
    }
}
