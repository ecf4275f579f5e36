package import Basics
package import ClusterSession
package import Localization
package import SwarmModel
package import SwarmStore

/// What the user asks for, in the shell, at the prompt or with a key.
package protocol ChangeRequest: Sendable {
    func draft(in snapshot: ClusterSnapshot) -> ChangeDraft

    /// The request as the history shows it, without any value that can be a credential.
    func title(of subject: String) -> String

    /// Decides how to continue after a version conflict has rejected some commands of a draft.
    func resolve(_ conflicts: [ServiceID], of draft: ChangeDraft, in snapshot: ClusterSnapshot)
        -> ConflictResolution
}

package enum ConflictResolution: Sendable {
    case planAgain, done
    /// A new plan would do something else than the user has seen.
    case outdated
}

extension ChangeRequest {
    package func plan(
        in snapshot: ClusterSnapshot,
        accepting accepted: [RiskAcceptance] = [],
        inventories: NodeInventories = [:]
    )
        -> ChangePlan
    {
        var draft = draft(in: snapshot)
        draft.title = title(of: draft.subject)
        var requester = Requester(accepting: accepted)
        requester.inventories = inventories
        requester.rollsBack = !draft.rollbacks.isEmpty
        return ChangePlan(draft, by: requester, in: snapshot.store, now: snapshot.now)
    }

    package func resolve(
        _ conflicts: [ServiceID],
        of draft: ChangeDraft,
        in snapshot: ClusterSnapshot
    ) -> ConflictResolution { .planAgain }
}

/// The commands that a request needs, before ``Admission`` has seen them.
package struct ChangeDraft: Sendable {
    /// The name of the service, stack or node.
    package var subject = ""
    var title: String?
    var commands: [ClusterCommand] = []
    var resources: [ClaimedResource] = []

    var warnings: [Risk] = []
    /// Why the change is impossible, whatever the user accepts.
    package var rejection: LocalizedText?
    /// The services to wait for, as they are before the change.
    package var services: [Service] = []
    package var rollbacks: [Rollback] = []
    /// Whether a rollback among the commands follows from a failure, and not from the user's request.
    var isAutomatic = false
    /// Whether the request only waits for a rollback that has begun, or speeds it up.
    package var joinsRollback = false
    package var lines: [LocalizedText] = []
    /// Whether each of the ``lines`` starts with the name of its service.
    package var namesServices = false
    package var details: [LocalizedText] = []
    /// What to report when the commands are sent.
    package var result: String?

    mutating func warn(_ text: LocalizedText) {
        warnings.append(Risk(.update, text, about: subject))
    }

    package func restartedServices(in store: Store) -> [Service] {
        commands.compactMap { $0.restartedService(in: store) }
    }
}

extension ClusterCommand {
    /// Returns the service if the command starts it, stops it or can replace its tasks.
    package func restartedService(in store: Store) -> Service? {
        guard let service = service.flatMap({ store.service($0) }),
            let spec = resultingSpec(in: store)?.withoutMarker
        else { return nil }
        let current = service.userSpec
        let startsOrStops = (current.mode.replicas == 0) != (spec.mode.replicas == 0)
        return startsOrStops || current.effect(of: spec) != .none ? service : nil
    }
}
