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
        guard !hasLeft, let resident = residents[task] else { return }
        residents[task]?.needsLook = true
        if resident.work == nil { residents[task]?.work = Task { await attend(task) } }
    }

    private func attend(_ task: TaskID) async {
        var rejections = 0
        while let resident = residents[task], resident.needsLook, !Task.isCancelled {
            residents[task]?.needsLook = false
            do {
                try await step(task)
                rejections = 0
            } catch {
                residents[task]?.needsLook = true
                // An unreachable engine is reported once, not per container.
                if !error.isSilence { rejections += 1 }
                if !error.isSilence, rejections == Self.rejectionsUntold {
                    emit(
                        """
                        the engine keeps rejecting requests for \(resident.name) (still \
                        retrying): \(error.message)
                        """
                    )
                }
                try? await Task.sleep(for: Self.pause)
            }
        }
        residents[task]?.work = nil
    }

    /// - Throws: an error if the step should be retried.
    private func step(_ task: TaskID) async throws(EngineError) {
        guard let before = residents[task] else { return }
        if before.isDiscarded { return try await discard(task, before.name) }
        guard before.request != nil else { return }
        let found = try await engine.find("/containers/\(before.name)/json").map(
            InspectedContainer.init
        )
        guard let resident = residents[task], !resident.isDiscarded,
            let (replica, goal) = resident.request
        else { return }
        if let found { report(found, of: replica) }
        switch (found?.stage, goal) {
        case (nil, _) where resident.life.stage != nil:
            end(task, .ended(code: Self.killed, error: ""))
        case (nil, .stopped), (.created, .stopped): end(task, .ended(code: 0, error: ""))
        case (.running, .stopped(let signal, let grace)):
            if resident.life.isGraceOver || grace <= .zero {
                return try await engine.send("KILL", to: resident.name)
            }
            guard resident.life.stop != goal, let found else { return }
            try await engine.send(signal.map { "\($0)" } ?? found.stopSignal, to: resident.name)
            residents[task]?.life.stop = goal
            grant(grace, to: task)
        case _ where resident.life.isRefused: return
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
        residents[task]?.life.grace?.cancel()
        residents[task]?.life.grace = Task {
            guard (try? await Task.sleep(for: grace)) != nil else { return }
            residents[task]?.life.isGraceOver = true
            look(at: task)
        }
    }

    private func discard(_ task: TaskID, _ name: String) async throws(EngineError) {
        try await starts.take { [engine] () throws(EngineError) in try await engine.remove(name) }
        removeFiles(of: task)
        guard let resident = residents[task] else { return }
        resident.life.end()
        guard resident.request == nil else {
            residents[task]?.life = Life()
            residents[task]?.isDiscarded = false
            return look(at: task)
        }
        residents[task] = nil
        // Remove the bridges in the background, because the replica may be requested again in the
        // meantime.
        Task { await removeIfUnused(resident.bridges) }
    }

    // MARK: - Reports

    private func report(_ container: InspectedContainer, of replica: Replica) {
        let task = replica.task
        if container.stage == .running, engine.traits.isPodman, !engine.traits.hidesAddresses {
            for network in container.networks where network.key.hasPrefix(engine.mark) {
                BridgeAddress.pin(ofGateway: network.value["Gateway"]?.text ?? "")
            }
        }
        residents[task]?.life.stage = container.stage
        let check = HealthCount(
            container.healthCheck(under: replica.container.healthCheck),
            isWell: nil
        )
        if let id = ContainerID(container.id) {
            announce(task, .created(id, isChecked: check != nil))
        }
        if container.stage == .created { return announce(task, .ready) }
        if container.startedAt != nil { announce(task, container.started(plan(of: replica))) }
        if container.stage == .ended { return end(task, container.ended) }
        for reader in residents[task]?.life.readers ?? [] { reader.finish() }
        if !engine.traits.checksHealth {
            if let check { watchHealth(of: container, task, check) }
        } else if let health = container.health {
            note(health, of: task)
        }
    }

    func note(_ record: HealthRecord, of task: TaskID) {
        guard !record.log.isEmpty, residents[task]?.life.healthRecord != record else { return }
        residents[task]?.life.healthRecord = record
        // Health reports bypass `reported`, which would keep every one of them.
        guard residents[task]?.isDiscarded == false else { return }
        let event = ReplicaReport.Event.health(isWell: record.isHealthy, record: record)
        events.continuation.yield(ReplicaReport(task: task, event: event, time: .now))
    }

    func refuse(_ task: TaskID, _ message: String) {
        residents[task]?.life.isRefused = true
        end(task, .refused(message))
    }

    private func end(_ task: TaskID, _ event: ReplicaReport.Event) {
        residents[task]?.life.end()
        residents[task]?.request?.replica.files = []
        removeFiles(of: task)
        announce(task, event)
    }

    private func announce(_ task: TaskID, _ event: ReplicaReport.Event) {
        guard residents[task]?.isDiscarded == false,
            residents[task]?.life.reported.insert(event).inserted == true
        else { return }
        events.continuation.yield(ReplicaReport(task: task, event: event, time: .now))
    }
}
