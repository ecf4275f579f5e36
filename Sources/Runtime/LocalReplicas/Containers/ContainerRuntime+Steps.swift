import Basics
import POSIX
import Replicas
import SwarmModel

// Reconciles each container with its desired state.
extension ContainerRuntime {
    /// The exit code of a process killed by `docker rm --force`.
    private static let killed: Int32 = 137
    /// The number of consecutive errors before the user is warned.
    ///
    /// Some errors are transient, such as a removal in progress.
    private static let rejectionsUntold = 5

    /// Schedules a container for reconciliation.
    ///
    /// If a pass is already running, another pass follows.
    func look(at task: TaskID) {
        guard !hasLeft, let localReplica = localReplicas[task] else { return }
        localReplicas[task]?.needsLook = true
        if localReplica.work == nil { localReplicas[task]?.work = Task { await attend(task) } }
    }

    private func attend(_ task: TaskID) async {
        var rejections = 0
        while let localReplica = localReplicas[task], localReplica.needsLook, !Task.isCancelled {
            localReplicas[task]?.needsLook = false
            do {
                try await step(task)
                rejections = 0
            } catch {
                localReplicas[task]?.needsLook = true
                // An unreachable engine is reported once, not per container.
                if !error.isSilence { rejections += 1 }
                if !error.isSilence, rejections == Self.rejectionsUntold {
                    emit(
                        """
                        the engine keeps rejecting requests for \(localReplica.name) (still \
                        retrying): \(error.message)
                        """
                    )
                }
                try? await Task.sleep(for: Self.pause)
            }
        }
        localReplicas[task]?.work = nil
    }

    /// - Throws: an error if the step should be retried.
    private func step(_ task: TaskID) async throws(EngineError) {
        guard let before = localReplicas[task] else { return }
        if before.isDiscarded { return try await discard(task, before.name) }
        guard before.request != nil else { return }
        let found = try await engine.find("/containers/\(before.name)/json").map(
            InspectedContainer.init
        )
        guard let localReplica = localReplicas[task], !localReplica.isDiscarded,
            let (replica, goal) = localReplica.request
        else { return }
        if let found { report(found, of: replica) }
        switch (found?.stage, goal) {
        case (nil, _) where localReplica.instance.stage != nil:
            end(task, .ended(code: Self.killed, error: ""))
        case (nil, .stopped), (.created, .stopped): end(task, .ended(code: 0, error: ""))
        case (.running, .stopped(let signal, let grace)):
            if localReplica.instance.isGraceOver || grace <= .zero {
                return try await engine.send("KILL", to: localReplica.name)
            }
            guard localReplica.instance.stop != goal, let found else { return }
            try await engine.send(signal.map { "\($0)" } ?? found.stopSignal, to: localReplica.name)
            localReplicas[task]?.instance.stop = goal
            grant(grace, to: task)
        case _ where localReplica.instance.isRefused: return
        case (nil, _):
            do { try await create(replica) } catch {
                // The name is in use if a previous run was killed after requesting the container.
                if error.isSilence || error.message.contains("is already in use") { throw error }
                refuse(task, error.message)
            }
        case (.created, .running):
            do { try await start(replica, joined: Set((found?.networks ?? []).map(\.key))) } catch {
                if error.isSilence { throw error }
                refuse(task, "starting container failed: \(error.message)")
            }
        default: return
        }
    }

    private func grant(_ grace: Duration, to task: TaskID) {
        localReplicas[task]?.instance.grace?.cancel()
        localReplicas[task]?.instance.grace = Task {
            guard (try? await Task.sleep(for: grace)) != nil else { return }
            localReplicas[task]?.instance.isGraceOver = true
            look(at: task)
        }
    }

    private func discard(_ task: TaskID, _ name: String) async throws(EngineError) {
        try await starts.take { [engine] () throws(EngineError) in try await engine.remove(name) }
        removeFiles(of: task)
        guard let localReplica = localReplicas[task] else { return }
        localReplica.instance.end()
        guard localReplica.request == nil else {
            localReplicas[task]?.instance = ContainerInstance()
            localReplicas[task]?.isDiscarded = false
            return look(at: task)
        }
        localReplicas[task] = nil
        // Remove the bridges in the background, because the replica may be requested again in the
        // meantime.
        Task { await removeIfUnused(localReplica.bridges) }
    }

    // MARK: - Reports

    private func report(_ container: InspectedContainer, of replica: Replica) {
        let task = replica.task
        if container.stage == .running, engine.traits.isPodman, !engine.traits.hidesAddresses {
            for network in container.networks where network.key.hasPrefix(engine.mark) {
                BridgeAddress.pin(ofGateway: network.value["Gateway"]?.text ?? "")
            }
        }
        localReplicas[task]?.instance.stage = container.stage
        let check = HealthCount(
            container.healthCheck(under: replica.container.healthCheck),
            isHealthy: nil
        )
        if let id = ContainerID(container.id) {
            announce(task, .created(id, isChecked: check != nil))
        }
        if container.stage == .created { return announce(task, .ready) }
        if container.startedAt != nil { announce(task, container.started(plan(of: replica))) }
        if container.stage == .ended { return end(task, container.ended) }
        for reader in localReplicas[task]?.instance.readers ?? [] { reader.finish() }
        if !engine.traits.checksHealth {
            if let check { watchHealth(of: container, task, check) }
        } else if let health = container.health {
            note(health, of: task)
        }
    }

    func note(_ record: HealthRecord, of task: TaskID) {
        guard !record.log.isEmpty, localReplicas[task]?.instance.healthRecord != record else {
            return
        }
        localReplicas[task]?.instance.healthRecord = record
        // Health reports bypass `reported`, which would keep every one of them.
        guard localReplicas[task]?.isDiscarded == false else { return }
        let event = ReplicaReport.Event.health(isHealthy: record.isHealthy, record: record)
        events.continuation.yield(ReplicaReport(task: task, event: event, time: .now))
    }

    func refuse(_ task: TaskID, _ message: String) {
        localReplicas[task]?.instance.isRefused = true
        end(task, .refused(message))
    }

    private func end(_ task: TaskID, _ event: ReplicaReport.Event) {
        localReplicas[task]?.instance.end()
        localReplicas[task]?.request?.replica.files = []
        removeFiles(of: task)
        announce(task, event)
    }

    private func announce(_ task: TaskID, _ event: ReplicaReport.Event) {
        guard localReplicas[task]?.isDiscarded == false,
            localReplicas[task]?.instance.reported.insert(event).inserted == true
        else { return }
        events.continuation.yield(ReplicaReport(task: task, event: event, time: .now))
    }
}
