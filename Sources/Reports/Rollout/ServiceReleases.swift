package import Basics
package import ClusterSession
package import Operations
import Stacks
package import SwarmModel
import SwarmStore

/// The releases of a service, with what its stack's history adds about them.
package struct ServiceReleases {
    package struct Entry {
        package let release: Release
        package let start: Moment?
        package let author: String?
    }

    package let history: ReleaseHistory
    /// The releases, oldest first.
    package let entries: [Entry]

    /// A caller that reads many services passes the history of their `stack`, which is slow to decode.
    package init(of service: Service, in snapshot: ClusterSnapshot, stack: [StackEntry]? = nil) {
        history = ReleaseHistory(of: service, in: snapshot.store, now: snapshot.now)
        var latest = service.meta.createdAt
        entries = history.releases.map { release in
            guard release.number == 1 else {
                // The times come from different sources, and must not put a rollback before its release.
                latest = max(latest, release.startedAt ?? latest)
                return Entry(
                    release: release,
                    start: release.startedAt == nil ? nil : latest,
                    author: release.author
                )
            }
            let creator =
                (stack ?? service.stack.map { StackEntry.all(of: $0, in: snapshot.store) })?
                .last { $0.hasCreated(service.name) }?.author
            return Entry(
                release: release,
                start: release.startedAt ?? service.meta.createdAt,
                author: release.author ?? creator
            )
        }
    }
}
