package import Basics
package import ClusterSession
import POSIX
package import Reports

extension ClusterSession {
    /// Reads the history, with the events that the engine still keeps.
    package func changes(since start: Moment? = nil) async -> ChangeList {
        let snapshot = await snapshot()
        let known = await pastEvents(
            since: start.map(snapshot.wallTime) ?? WallTime(nanoseconds: 0)
        )
        // An entry must be at least as new as the events that it explains.
        return ChangeList(
            ClusterState(await self.snapshot(), receivedAt: .now),
            since: start,
            known
        )
    }
}
