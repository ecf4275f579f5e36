import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Simulates the rotation of a config or secret on a copy of the cluster.
struct RotationDryRun: ForecastScript {
    private let rotation: DataRotation
    private var createdID: String?
    private var isWaiting = false
    private(set) var isFinished = false

    init(_ rotation: DataRotation) { self.rotation = rotation }

    mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        guard !isWaiting, !isFinished else { return [] }
        isWaiting = true
        // The file's content does not affect scheduling, so the forecast does not read it.
        guard let createdID else { return [rotation.creation(with: [0x78], in: store)] }
        let users = rotation.users(in: store)
        isFinished = users.isEmpty
        return users.prefix(1).map { rotation.update(of: $0, to: createdID) }
    }

    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        isWaiting = false
        switch result {
        case .success(let outcome): createdID = createdID ?? outcome.createdID
        case .failure: isFinished = true
        }
    }
}
