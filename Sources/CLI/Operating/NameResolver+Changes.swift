import Basics
import ClusterSession
import POSIX
import Reports

extension NameResolver {
    /// The resolver of a command that changes an object, which accepts a prefix only in a console.
    init(changing snapshot: ClusterSnapshot, _ progress: ProgressLine) {
        self.init(
            cluster: ClusterState(snapshot, receivedAt: .now),
            isExact: progress.console == nil
        )
    }
}
