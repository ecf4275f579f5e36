import ArgumentParser
import ClusterSession
import EngineClient
import Hosting
import Procedures

/// The options that select the cluster of a non-interactive command.
///
/// The root command consumes its own options wherever they appear (``ClusterOptions``,
/// ``ViewOptions``, ``ServeOptions``). A subcommand receives them only through the same group, and
/// must not reuse their names.
struct TargetOptions: ParsableArguments {
    @Option(
        name: [.customShort("H"), .customLong("host")],
        help: ArgumentHelp(
            "Docker engine to connect to, as in `docker --host`.",
            discussion: """
                By default, skep finds the engine as the docker CLI does: DOCKER_HOST, \
                DOCKER_CONTEXT, the current context, then the default socket.
                """,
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

    @OptionGroup var cluster: ClusterOptions
    @OptionGroup var readOnly: ReadOnlyOption

    func validate() throws {
        if host != nil, context != nil {
            throw ValidationError("--host and --context cannot be used together")
        }
        if cluster.statePath != nil, host != nil || context != nil {
            throw ValidationError("--state cannot be used with --host or --context")
        }
        if cluster.seed != nil {
            throw ValidationError("--seed applies only to commands that create a cluster")
        }
        if cluster.statePath == nil, cluster.speed != 1 {
            throw ValidationError(
                "--speed applies only to simulated clusters: select one with --state"
            )
        }
    }

    /// - Throws: an error if an option is set, which a console would have to ignore.
    func requireNone() throws {
        guard (host ?? context ?? cluster.statePath) != nil || readOnly.isSet else { return }
        throw RunError(
            "a command in the console applies to its tab's cluster. Remove --host, --context, --state and --read-only."
        )
    }

    /// Connects to an engine, or runs the cluster from `--state` in this process.
    ///
    /// - Throws: an error with a user-facing message if the cluster cannot be opened.
    func open(_ progress: ProgressLine, needsState: Bool = true) async throws -> any ClusterSession
    {
        guard cluster.statePath == nil else {
            return await readOnly.restrict(try await openDirectory())
        }
        let choice: EngineChoice =
            if let host { .host(host) } else if let context { .context(context) } else { .usual }
        let session =
            needsState
            ? try await choice.attach { progress.note("skep: \($0)") }
            : try await choice.attachConsole()
        return await readOnly.restrict(session)
    }

    private func openDirectory() async throws -> any ClusterSession {
        let directory = try cluster.stateDirectory(below: nil)
        guard directory.holdsCluster else {
            throw RunError(
                """
                no cluster found in \(directory.path): create one with `skep serve --state \
                \(directory.path)`
                """
            )
        }
        return HostSession(try await cluster.openHost(in: directory, name: "local"))
    }
}
