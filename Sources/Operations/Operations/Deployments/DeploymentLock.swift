import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Keeps a stack's ``DeploymentRecord`` up to date for the operation that holds it.
struct DeploymentLock: Sendable {
    static let lossMessage = "another client has taken over, aborted or removed the deployment"

    let stack: String
    var progress: DeploymentRecord.Progress {
        didSet { progressText = nil }
    }
    private(set) var isHeld = false
    private let owner: OperationOwner
    private var planText: String?
    private var progressText: String?

    init(of stack: String, waves: Int, owner: OperationOwner) {
        self.stack = stack
        self.owner = owner
        progress = .init(author: owner.author, startedAt: owner.startedAt)
        progress.waves = waves
    }

    /// Whether the record has a plan to resume, or changes to undo.
    var hasWork: Bool { planText != nil || !progress.baselines.isEmpty }

    /// Adds the plan to the next renewal.
    mutating func store(_ plan: DeploymentPlan) { planText = try? OrderedJSON.compact(plan) }

    func isLost(in store: Store) -> Bool { isHeld && ownConfig(in: store) == nil }

    /// The record of another deployment, which the first ``renewal(in:)`` overwrites.
    func foreignRecord(in store: Store) -> DeploymentRecord? {
        ownConfig(in: store) == nil ? DeploymentRecord(of: stack, in: store) : nil
    }

    /// Returns the command that takes or updates the record, or `nil` if the record is current.
    mutating func renewal(in snapshot: ClusterSnapshot) -> ClusterCommand? {
        let text = progressText ?? progress.text
        progressText = text
        let config = ownConfig(in: snapshot.store)
        isHeld = config != nil
        if let config, labels.text(of: config) == text,
            !labels.lease(of: config).needsRenewal(at: snapshot.now)
        {
            return nil
        }
        return DeploymentRecord.write(
            text,
            plan: planText,
            owner: owner.id,
            of: stack,
            in: snapshot.store
        )
    }

    /// Returns the command that unlocks the stack, or `nil` if it needs none.
    func release(keepsRecord: Bool, in store: Store) -> ClusterCommand? {
        guard let config = ownConfig(in: store) else { return nil }
        guard keepsRecord, let text = labels.text(of: config) else {
            return .removeConfig(config.id)
        }
        return DeploymentRecord.write(text, plan: planText, owner: "", of: stack, in: store)
    }

    private var labels: RecordLabels { DeploymentRecord.labels }

    private func ownConfig(in store: Store) -> Config? {
        store.config(named: DeploymentRecord.name(of: stack))
            .flatMap { labels.lease(of: $0).owner == owner.id ? $0 : nil }
    }
}
