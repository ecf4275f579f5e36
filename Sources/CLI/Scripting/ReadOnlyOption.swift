import ArgumentParser
import ClusterSession
import ConfigFile
import POSIX
import Synchronization

/// `--read-only`, combined with `read-only:` in the configuration.
///
/// The root command consumes this flag wherever it appears, so subcommands must use this group.
struct ReadOnlyOption: ParsableArguments {
    @Flag(name: .customLong("read-only"), help: "Reject every action that changes the cluster.")
    var isSet = false

    /// Returns the session with read-only mode enforced.
    func restrict(_ session: any ClusterSession) async -> any ClusterSession {
        // Read the cluster's name only once, because it changes after a failover to another
        // manager.
        await session.restricted(by: gate(for: await session.snapshot().source.name))
    }

    func gate(for cluster: String) -> WriteGate {
        if isSet { return WriteGate { "\(cluster) is read-only: remove --read-only to change it" } }
        let path = UserConfig.path
        // The served API checks every write, so the file is parsed only after it has changed.
        let cache = Mutex<(stamp: FileStamp, reason: String?)?>(nil)
        return WriteGate {
            let stamp = FileStamp(of: path.map { [$0] } ?? [])
            return cache.withLock { cache in
                if cache?.stamp != stamp { cache = (stamp, Self.configuredReason(for: cluster)) }
                return cache?.reason
            }
        }
    }

    private static func configuredReason(for cluster: String) -> String? {
        let user = UserConfig.load()
        let settings = user.configuration.settings(for: cluster)
        guard settings.isReadOnly == true else { return nil }
        guard settings.isReadOnlyAssumed, let problem = user.summary else {
            return "\(cluster) is read-only: remove `read-only: true` from config.yml to change it"
        }
        return "\(cluster) is read-only because a `read-only` setting could not be loaded "
            + "(\(problem)). Run `skep config check`."
    }
}
