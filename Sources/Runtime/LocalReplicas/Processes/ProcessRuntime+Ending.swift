import Basics
import CReplicaShim
import Dispatch
import Glibc
import POSIX
import Replicas
import SwarmModel

extension ProcessRuntime {
    /// The exit code for a container whose exit was not observed.
    ///
    /// Docker reports the same after a reboot.
    private static let lostCode: Int32 = 255

    /// Asks a replica to exit, or prevents it from starting.
    func stop(_ task: TaskID, _ order: LocalReplica.PendingStop) {
        guard var localReplica = localReplicas[task] else {
            // The replica no longer exists, so it counts as stopped.
            return announce(task, .ended(code: 0, error: ""))
        }
        switch localReplica.stage {
        case .ended: return
        case .running: localReplica.directory.order(stopWith: order.signal, grace: order.grace)
        case .starting: localReplica.stop = order
        case .ready:
            if localReplica.directory.claim() {
                let end = ReplicaDirectory.End(code: 0, time: .now, text: "")
                try? localReplica.directory.record(end)
                localReplica.stage = .ended(end)
                clear(task)
                announce(task, .ended(code: 0, error: ""))
            } else {
                // A shim (the replica's supervisor process) from a previous run claimed the replica
                // first.
                localReplica.adopt(task, events)
                localReplica.stop = order
            }
        }
        localReplicas[task] = localReplica
    }

    /// Updates a replica's state from the files that its supervisor process (shim) wrote.
    func take(_ event: ProcessEvent) async {
        let task = event.task
        guard var localReplica = localReplicas[task], !localReplica.isAtRest else { return }
        if localReplica.stage == .starting, let start = localReplica.directory.start {
            localReplica.stage = .running(start)
            announce(task, localReplica.started(start, task), at: start.time)
        }
        if case .running = localReplica.stage, let order = localReplica.stop {
            localReplica.directory.order(stopWith: order.signal, grace: order.grace)
            localReplica.stop = nil
        }
        localReplicas[task] = localReplica
        if event.isLast {
            await end(task)
        } else if let replica = localReplica.desired {
            watchHealth(of: replica)
        }
    }

    private func end(_ task: TaskID) async {
        guard let localReplica = localReplicas[task] else { return }
        localReplica.health?.cancel()
        if let shim = localReplica.shim { _ = ShimRequest.reap(shim) }
        localReplicas[task]?.shim = nil
        let end: ReplicaDirectory.End
        if let known = localReplica.directory.end {
            end = known
        } else {
            await sweep(task, localReplica.directory.start)
            let message = "exit status unknown: the host went down or the replica's shim was killed"
            end = ReplicaDirectory.End(code: Self.lostCode, time: .now, text: message)
            try? localReplica.directory.record(end)
        }
        clear(task)
        localReplicas[task]?.stage = .ended(end)
        localReplicas[task]?.watch = nil
        announce(task, .ended(code: end.code, error: end.text), at: end.time)
        let leaving = localReplicas[task]?.leaving ?? []
        guard !leaving.isEmpty else { return }
        forget(task)
        for caller in leaving { caller.resume() }
    }

    /// Kills a replica's remaining processes after its supervisor process (shim) was killed.
    ///
    /// This can block, so it runs off the actor.
    private func sweep(_ task: TaskID, _ start: ReplicaDirectory.Start?) async {
        // PIDs from before a reboot belong to other processes now.
        let boot = Files.read("/proc/sys/kernel/random/boot_id")?.split(separator: "\n").first
        let start = start.flatMap { boot.map(String.init) == $0.boot ? $0 : nil }
        let group = groups?.location(of: task)
        await withCheckedContinuation { caller in
            DispatchQueue.global().async {
                if let group { creplica_end_group(group) }
                creplica_sweep(ReplicaEnvironment.mark(task), start?.pid ?? 0, start?.ticks ?? 0)
                caller.resume()
            }
        }
    }

    /// Removes a replica that is not running.
    func forget(_ task: TaskID) {
        guard let localReplica = localReplicas.removeValue(forKey: task) else { return }
        localReplica.watch?.end()
        addressAllocator.forget(localReplica.home)
        clear(task)
        wakeup.end(localReplica.directory.path)
        Files.remove(localReplica.directory.path)
    }
}
