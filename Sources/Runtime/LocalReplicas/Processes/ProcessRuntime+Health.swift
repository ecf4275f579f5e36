import Basics
import POSIX
import Replicas
import SwarmModel

extension ProcessRuntime {
    /// Starts a running replica's health check, if it has one that is not running yet.
    func watchHealth(of replica: Replica) {
        guard let resident = residents[replica.task], resident.health == nil,
            case .running(let start) = resident.stage,
            let before = HealthCount(
                replica.container.healthCheck,
                isWell: resident.directory.isWell
            ),
            var order = try? check(before.arguments, of: replica, in: resident, pid: start.pid)
        else { return }
        order.add("timeout", max(1, before.timeout.nanoseconds / 1_000_000))
        let probe = ReplicaProbe(program: settings.shim, order: order, timeout: before.timeout)
        residents[replica.task]?.health = Task { [weak self] in
            await before.watch {
                WallTime.now - start.time
            } probe: {
                await probe.run()
            } report: { record in
                await self?.note(record, of: replica.task)
            }
        }
    }

    private func note(_ record: HealthRecord, of task: TaskID) {
        guard let resident = residents[task], case .running = resident.stage else { return }
        resident.directory.isWell = record.isHealthy
        announce(task, .health(isWell: record.isHealthy, record: record))
    }
}
