import ArgumentParser
import ClusterSession
import ConfigFile
import EngineClient
import FoundationEssentials
import NodeAccess
import Procedures

/// `skep attach`: opens the console on a real Docker Swarm.
struct AttachCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "attach",
        abstract: "Open the console on a real Docker Swarm.",
        discussion: """
            Connects to a manager node. Without a host, skep finds the engine as the docker CLI \
            does: DOCKER_HOST, DOCKER_CONTEXT, the current context, then the default socket. It \
            honors DOCKER_TLS, DOCKER_TLS_VERIFY, DOCKER_CERT_PATH and the certificates of a \
            context. An ssh:// host uses your ssh client and its configuration, and must not \
            prompt for a login.

            If a remote manager becomes unreachable, skep tries the other managers. Each host \
            or context opens in its own tab.

            What skep does without being asked:
              Polls     GET and HEAD to the manager, up to seven times a second
              Logins    One SSH login to each other node, for usage and free
                        space. A rejected login is retried after ten minutes.
              Commands  df on the node over SSH. Without a shell, df in one of
                        the swarm's tasks (POST /containers/ID/exec,
                        POST /exec/ID/start).
              Plans     POST /secrets/ID/update, which Swarm always rejects
              Records   Changes leave configs and labels in the swarm
              Internet  No telemetry. The manager asks your registries.
            Set `manager-only: true` in config.yml to prevent the logins and the commands in \
            containers.

            Examples:
              skep attach
              skep attach ssh://admin@manager1
              skep attach staging production
              skep attach production --read-only --at services/web
            """
    )

    @Argument(
        help: ArgumentHelp(
            """
            Docker context, unix:///PATH, [tcp://]HOST:PORT or ssh://USER@HOST. (default: the \
            engine that the docker CLI uses)
            """,
            valueName: "host"
        ),
        completion: .dockerContexts
    )
    var hosts: [String] = []

    @Option(
        name: [.customShort("H"), .customLong("host")],
        help: ArgumentHelp(
            "Docker engine to connect to, as in `docker --host`.",
            valueName: "address"
        )
    )
    var host: String?

    @Option(
        help: ArgumentHelp(
            "Docker context to use. (default: the current context)",
            valueName: "name"
        ),
        completion: .dockerContexts
    )
    var context: String?

    @OptionGroup var options: Options

    private var targets: [EngineChoice] {
        hosts.map { EngineChoice($0) }
            + [host.map(EngineChoice.host), context.map(EngineChoice.context)].compactMap(\.self)
    }

    func validate() throws {
        try options.console.refuseClusterOptions()
        if options.view.isPlain, targets.count > 1 {
            throw ValidationError("--plain supports only one cluster at a time")
        }
    }

    func run() async throws {
        let options = try options.console
        try await Self.open(targets.isEmpty ? [.usual] : targets, options: options)
    }

    /// The root command's options, of which only the view options apply here.
    ///
    /// `skep replay` also uses `--speed`. The other options are declared so that they can be
    /// rejected, because the root command would otherwise consume them silently.
    struct Options: ParsableArguments {
        @OptionGroup var view: ViewOptions
        @OptionGroup(visibility: .hidden) var cluster: ClusterOptions
        @OptionGroup(visibility: .hidden) var serving: ServeOptions

        var console: ConsoleOptions {
            get throws {
                var options = try ConsoleOptions.parse([])
                options.view = view
                options.cluster = cluster
                options.serving = serving
                return options
            }
        }
    }

    /// Connects to the engines and opens the console.
    ///
    /// The default is the docker CLI's engine.
    static func open(_ choices: [EngineChoice] = [.usual], options: ConsoleOptions) async throws {
        var sessions: [any ClusterSession] = []
        do throws(AttachError) {
            for choice in choices { sessions.append(try await choice.attachConsole()) }
            try await open(sessions, options: options)
        } catch {
            for session in sessions { await session.close() }
            throw RunError(error)
        }
    }

    private static func open(
        _ sessions: [any ClusterSession],
        options: ConsoleOptions
    ) async throws(AttachError) {
        do {
            try await ConsoleRun(options: options).open(sessions)
        } catch {
            throw .console("\(error)")
        }
    }
}

/// The engine that a command-line argument refers to.
enum EngineChoice {
    /// The engine that the docker CLI would use.
    case usual
    case host(String)
    case context(String)

    /// Treats a socket path, or an argument with a scheme or port, as an address.
    ///
    /// Any other argument is a Docker context.
    init(_ word: String) {
        self = word.hasPrefix("/") || word.contains(":") ? .host(word) : .context(word)
    }

    /// Opens a session on the engine and waits for the cluster's state.
    func attach(
        onDelay: @Sendable (String) -> Void = { _ in }
    ) async throws(AttachError) -> EngineSession {
        try await EngineSession.attach(
            to: try target(),
            findRoutes: Self.findRoutes,
            onDelay: onDelay
        )
    }

    /// Opens a session even if the manager cannot report the cluster's state yet.
    func attachConsole() async throws(AttachError) -> EngineSession {
        try await EngineSession.attach(
            to: try target(),
            needsState: false,
            findRoutes: Self.findRoutes
        )
    }

    private static let findRoutes: EngineSession.RouteFinder = { attached, managers in
        let settings = UserConfig.load().configuration.settings(for: attached.name)
        if settings.isManagerOnly == true { return [] }
        return NodeEngines.failoverRoutes(from: attached, to: managers, settings: settings.nodes)
    }

    private func target() throws(AttachError) -> EngineTarget {
        let contexts = DockerContexts(environment: ProcessInfo.processInfo.environment)
        return switch self {
        case .usual: try contexts.target(host: nil, context: nil)
        case .host(let address): try contexts.target(host: address, context: nil)
        case .context(let name): try contexts.target(host: nil, context: name)
        }
    }
}
