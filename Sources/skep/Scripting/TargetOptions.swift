import ArgumentParser
import ClusterSession
import EngineClient
import Hosting

/// Which cluster a command without a screen is about.
///
/// An option that the program itself has is taken by it wherever it stands (``ClusterOptions``,
/// ``ViewOptions``, ``ServeOptions``): a command gets at it by the same group only, and none of its
/// own may have such a name.
struct TargetOptions: ParsableArguments {
    @Option(
        name: [.customShort("H"), .customLong("host")],
        help: ArgumentHelp(
            "The engine to ask, as the docker command takes it.",
            discussion: """
                Without it the engine is found as the docker command finds it: DOCKER_HOST, \
                DOCKER_CONTEXT, the context in use, the standard socket.
                """,
            valueName: "address"
        )
    )
    var host: String?

    @Option(
        help: ArgumentHelp("A docker context.", valueName: "name"),
        completion: .dockerContexts
    )
    var context: String?

    @OptionGroup var cluster: ClusterOptions
    @OptionGroup var readOnly: ReadOnlyOption

    func validate() throws {
        if host != nil, context != nil {
            throw ValidationError("--host and --context both name an engine: give one of them")
        }
        if cluster.stateFolder != nil, host != nil || context != nil {
            throw ValidationError("--state opens a cluster of skep's own, which needs no engine")
        }
        if cluster.seed != nil {
            throw ValidationError("--seed is about clusters that are created now")
        }
        if cluster.stateFolder == nil, cluster.speed != 1 {
            throw ValidationError("--speed is about clusters of skep's own: --state names one")
        }
    }

    /// Opens the cluster: an engine's, or the one of a folder, which lives in this process meanwhile.
    ///
    /// - Throws: why it cannot be had, in words for the user.
    func open() async throws -> any ClusterSession {
        guard cluster.stateFolder == nil else {
            return await readOnly.restrict(try await openFolder())
        }
        let choice: EngineChoice =
            if let host { .host(host) } else if let context { .context(context) } else { .usual }
        do throws(AttachFailure) {
            return await readOnly.restrict(try await choice.attach())
        } catch {
            throw Failure(error)
        }
    }

    private func openFolder() async throws -> any ClusterSession {
        let folder = try cluster.stateFolder(below: nil)
        guard folder.holdsCluster else {
            throw Failure(
                "there is no cluster in \(folder.path): `skep serve --state \(folder.path)` makes one"
            )
        }
        return HostSession(try await cluster.openHost(in: folder, name: "local"))
    }
}
