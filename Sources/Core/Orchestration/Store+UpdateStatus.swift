import Basics
import SwarmModel
import SwarmStore

/// Update status changes that updaters write to their service.
extension Store {
    /// - Source: UPD-15.
    mutating func beginUpdate(of id: ServiceID) {
        guard var service = service(id), service.updateStatus == nil else { return }
        service.updateStatus = UpdateStatus(
            state: .updating,
            startedAt: now,
            message: "update in progress"
        )
        put(service)
    }

    /// - Source: UPD-34, UPD-38, UPD-39.
    mutating func pauseUpdate(of id: ServiceID, message: String) {
        guard var service = service(id), var status = service.updateStatus else { return }
        status.state = status.state == .rollbackStarted ? .rollbackPaused : .paused
        status.message = message
        service.updateStatus = status
        put(service)
    }

    /// Restores the previous spec.
    ///
    /// Does nothing if there is no previous spec.
    ///
    /// - Source: UPD-35, UPD-36, UPD-39.
    mutating func rollBackUpdate(of id: ServiceID, message: String) {
        guard var service = service(id), let previous = service.previousSpec,
            var status = service.updateStatus
        else { return }
        status.state = .rollbackStarted
        status.message = message
        service.updateStatus = status
        service.spec = previous
        service.specVersion = service.previousSpecVersion
        if rules >= .fifth { service.restoreRegistryAuth() }
        service.previousSpec = nil
        service.previousSpecVersion = nil
        put(service)
    }

    /// Marks an update or rollback as completed.
    ///
    /// Unlike SwarmKit, this does not overwrite other states with "update completed". Otherwise, a
    /// rollback that leaves surplus tasks would appear as a completed update once they are cleaned
    /// up.
    ///
    /// - Source: UPD-50.
    mutating func completeUpdate(of id: ServiceID) {
        guard var service = service(id), var status = service.updateStatus,
            status.state == .updating || status.state == .rollbackStarted
        else { return }
        let isRollback = status.state == .rollbackStarted
        status.state = isRollback ? .rollbackCompleted : .completed
        status.message = isRollback ? "rollback completed" : "update completed"
        status.completedAt = now
        service.updateStatus = status
        put(service)
    }
}
