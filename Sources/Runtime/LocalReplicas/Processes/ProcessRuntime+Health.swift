import Basics
import POSIX
import Replicas
import SwarmModel

extension ProcessRuntime {
    /// Starts a running replica's health check, if it has one that is not running yet.
    func watchHealth(of replica: Replica) {
        guard let localReplica = localReplicas[replica.task], localReplica.health == nil,
            case .running(let start) = localReplica.stage,
            let before = HealthCount(
                replica.container.healthCheck,
                isHealthy: localReplica.directory.isHealthy
            ),
            var order = try? check(before.arguments, of: replica, in: localReplica, pid: start.pid)
        else { return }
        order.add("timeout", max(1, before.timeout.nanoseconds / 1_000_000))
        let probe = ReplicaProbe(program: settings.shim, order: order, timeout: before.timeout)
        localReplicas[replica.task]?.health = Task { [weak self] in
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
        guard let localReplica = localReplicas[task], case .running = localReplica.stage else {
            return
        }
        localReplica.directory.isHealthy = record.isHealthy
        announce(task, .health(isHealthy: record.isHealthy, record: record))
    }
}
