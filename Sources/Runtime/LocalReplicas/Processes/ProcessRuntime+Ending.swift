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
    func stop(_ task: TaskID, _ order: Resident.StopOrder) {
        guard var resident = residents[task] else {
            // The replica no longer exists, so it counts as stopped.
            return announce(task, .ended(code: 0, error: ""))
        }
        switch resident.stage {
        case .ended: return
        case .running: resident.directory.order(stopWith: order.signal, grace: order.grace)
        case .starting: resident.stop = order
        case .ready:
            if resident.directory.claim() {
                let end = ReplicaDirectory.End(code: 0, time: .now, text: "")
                try? resident.directory.record(end)
                resident.stage = .ended(end)
                clear(task)
                announce(task, .ended(code: 0, error: ""))
            } else {
                // A shim (the replica's supervisor process) from a previous run claimed the replica
                // first.
                resident.adopt(task, events)
                resident.stop = order
            }
        }
        residents[task] = resident
    }

    /// Updates a replica's state from the files that its supervisor process (shim) wrote.
    func take(_ event: ProcessEvent) async {
        let task = event.task
        guard var resident = residents[task], !resident.isAtRest else { return }
        if resident.stage == .starting, let start = resident.directory.start {
            resident.stage = .running(start)
            announce(task, resident.started(start, task), at: start.time)
        }
        if case .running = resident.stage, let order = resident.stop {
            resident.directory.order(stopWith: order.signal, grace: order.grace)
            resident.stop = nil
        }
        residents[task] = resident
        if event.isLast {
            await end(task)
        } else if let replica = resident.desired {
            watchHealth(of: replica)
        }
    }

    private func end(_ task: TaskID) async {
        guard let resident = residents[task] else { return }
        resident.health?.cancel()
        if let shim = resident.shim { _ = ShimOrder.reap(shim) }
        residents[task]?.shim = nil
        let end: ReplicaDirectory.End
        if let known = resident.directory.end {
            end = known
        } else {
            await sweep(task, resident.directory.start)
            let message = "exit status unknown: the host went down or the replica's shim was killed"
            end = ReplicaDirectory.End(code: Self.lostCode, time: .now, text: message)
            try? resident.directory.record(end)
        }
        clear(task)
        residents[task]?.stage = .ended(end)
        residents[task]?.watch = nil
        announce(task, .ended(code: end.code, error: end.text), at: end.time)
        let leaving = residents[task]?.leaving ?? []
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
        guard let resident = residents.removeValue(forKey: task) else { return }
        resident.watch?.end()
        book.forget(resident.home)
        clear(task)
        bell.end(resident.directory.path)
        Files.remove(resident.directory.path)
    }
}
