import Basics
package import Localization
import SwarmModel
import SwarmStore

// The risks that follow from the tasks that a write stops and starts.
extension WriteEffect {
    func hazards(with inventories: NodeInventories) -> [Hazard] {
        let release = HeldRelease(self)?.hazards ?? []
        let run = stoppedRunWarning.map { Hazard(.notable, .job, $0) } ?? rerun

        return dataHazards(with: inventories) + release + [run, labelRerun].compactMap(\.self)
    }

    /// A user who stops a stack expects it to start again as it was, which a scale does not promise.
    var stopLevel: Hazard.Level { stopsService && spec.stoppedCount != nil ? .harmful : .notable }

    func dataHazards(with inventories: NodeInventories) -> [Hazard] {
        guard !spec.task.container.mounts.isEmpty || addedSlots < 0 || replacesTasks else {
            return []
        }
        let location = DataLocation(of: service, inventories: inventories, in: store, now: now)
        var found: [Hazard] = []
        if addedSlots < 0 || replacesTasks, let discard = location.discardWarning {
            found.append(Hazard(stopLevel, .data, discard, remedy: "Nothing was stopped."))
        }
        guard spec.hasVolumePerSlot, !location.volumes.isEmpty,
            location.nodes.map({ Set($0).count > 1 }) ?? (store.nodes.count > 1)
        else { return found }
        let start = SlotStart(of: location)
        if stopsService, start != nil, spec.stoppedCount != nil {
            let text: LocalizedText =
                "\(service.name): only skep stack start returns each slot to its own volume. Run it before the next deployment."
            found.append(Hazard(.notable, .data, text))
        } else if stopsService {
            let text: LocalizedText =
                "After a stop of \(service.name), Swarm can give a slot the node of another slot, where its volume is empty."
            found.append(Hazard(stopLevel, .data, text, remedy: "Nothing was stopped."))
        } else if startsService ? start?.nextSpec != spec : freesSeveralNodes {
            var text: LocalizedText =
                "\(service.name): Swarm can give a slot the node of another slot, where its volume is empty. Check skep status afterward."
            if startsService, start != nil, let stack = service.stack {
                text = "\(text) To prevent that, run skep stack start \(stack) first."
            }
            let level: Hazard.Level = service.stoppedCount == nil ? .notable : .harmful
            found.append(
                Hazard(
                    level,
                    .data,
                    text,
                    remedy: "If a node with its data is drained or down, make it available first."
                )
            )
        }
        return found
    }

    /// Whether slots are replaced while one of them does not hold its node, which another can then take.
    private var freesSeveralNodes: Bool {
        let slots = SlotStatus.all(of: service, in: store, now: now).filter(\.current.isDesired)
        return replacesTasks && slots.count > 1
            && slots.contains { $0.state == .crashing || $0.current.nodeID == nil }
    }

    /// Any update reruns a job, and stops its running tasks (OBJ-15, JOB-6).
    ///
    /// A one-shot service runs again if its task is replaced.
    private var rerun: Hazard? {
        // A restart asks for a run.
        let isRestart = spec.task.forceUpdate > service.spec.task.forceUpdate
        guard !isRestart, spec.mode.replicas != 0,
            service.userSpec.effect(of: spec.withoutMarker) == .replaced,
            Workload(of: service, in: store, now: now).exits
        else { return nil }
        return Hazard(
            .notable,
            .rerun,
            "\(service.name) is meant to exit, and this change runs it again."
        )
    }

    package var stoppedRunWarning: LocalizedText? {
        guard service.spec.mode.isJob, replaced.contains(where: { $0.state == .running }) else {
            return nil
        }
        return "\(service.name): running job tasks are stopped, even if unfinished"
    }

    private var labelRerun: Hazard? {
        guard service.spec.mode.isJob, spec.task == service.spec.task,
            spec.labels != service.spec.labels
        else { return nil }
        return Hazard(
            .harmful,
            .rerun,
            "Any update reruns job \(service.name), even a label change.",
            remedy: "Make the change together with the job's next run."
        )
    }

    /// The warning if two containers will write to one local volume.
    package var writersWarning: LocalizedText? {
        let volumes = DataUse.exclusiveVolumes(of: spec)
        if volumes.isEmpty { return nil }
        if replacesTasks, let overlap = DataUse.overlapWarning(for: spec) { return overlap }
        if addedSlots > 0, store.endingTasks(of: service).contains(where: { $0.state == .running })
        {
            return
                "\(service.name): a task is still stopping, and a new one can start on its volume \(Amount.list(volumes)) before it has exited"
        }
        let replicas = spec.mode.replicas ?? 0
        guard addedSlots > 0, replicas > 1, spec.task.placement.maxReplicas != 1,
            replicas > possibleNodes.count, !spec.hasVolumePerSlot
        else { return nil }
        return DataUse.sharingWarning(for: spec)
    }
}
