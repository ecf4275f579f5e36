import Localization
package import ClusterSession
import Basics
import Operations
package import SwarmModel
import SwarmStore

/// Removes the records that skep keeps in a swarm's configs.
package struct RecordCleanup: Sendable {
    /// The raw values are the arguments of `skep cleanup --records`.
    package enum Extent: String, CaseIterable, Sendable { case history, all }

    package private(set) var removals: [(subject: String, commands: [ClusterCommand])] = []
    /// The reasons why records stay.
    package private(set) var obstacles: [String] = []
    package private(set) var warnings: [String] = []

    package init(_ extent: Extent, in snapshot: ClusterSnapshot) {
        let store = snapshot.store
        let now = snapshot.now
        obstacles = Claim.all(in: store, now: now).filter { $0.kind != .pin || !$0.nodes.isEmpty }
            .map {
                "\($0.description.english) needs skep's records. \($0.remedy.english)"
            }
        guard obstacles.isEmpty else { return }
        var configs = store.configs.filter(\.isInternal)
        if extent == .history {
            let keptStacks = trimReleases(in: store, now: now)
            configs = configs.filter {
                (StackEntry.isRecord($0) || DeploymentRecord.isRecord($0))
                    && !keptStacks.contains($0.stack)
            }
        } else {
            warnings = VolumeRecord.all(in: store).map {
                "Without its record, skep cannot keep a service away from an old copy of volume \($0.volume)."
            }
        }
        removals += configs.map { ("config \($0.name)", [.removeConfig($0.id)]) }
    }

    /// Returns the stacks that have a service that may need a rollback.
    private mutating func trimReleases(in store: Store, now: Moment) -> Set<String?> {
        var keptStacks: Set<String?> = []
        for service in store.services {
            let history = ReleaseHistory(of: service, in: store, now: now)
            guard history.releases.count > 1 else { continue }
            guard history.current.outcome.isGood else {
                obstacles.append(
                    "the history of \(service.name) stays, because its current release has not succeeded. Fix it or roll it back first."
                )
                keptStacks.insert(service.stack)
                continue
            }
            let count = Amount.count(history.releases.count - 1, "earlier release")
            removals.append(
                (
                    "\(count) of service \(service.name)",
                    ReleaseRecord.trimming(history, of: service, in: store, now: now)
                )
            )
        }
        return keptStacks
    }
}
