package import ClusterSession
import POSIX
import Reports

extension NameResolver {
    /// The resolver of a command that changes an object, which accepts a prefix only in a console.
    package init(changing snapshot: ClusterSnapshot, _ progress: any FrontEnd) {
        self.init(
            cluster: ClusterState(snapshot, receivedAt: .now),
            isExact: progress.console == nil
        )
    }
}
