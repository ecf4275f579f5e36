import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension Describer {
    func lines(_ service: Service) -> [Line] {
        var text = Description()
        let diagnosis = cluster.diagnosis(of: service, rollouts: rollouts, now: now)
        let (counts, (word, role)) = (diagnosis.counts, diagnosis.status)
        text.section("Service")
        text.field("Name", service.name)
        text.field("Status", word, role)
        if diagnosis.taskHealth >= .degraded || counts.ended.complete > 0 {
            text.field("Reason", diagnosis.reasonText, .warn)
        }
        if diagnosis.health >= .degraded {
            text.field(fixes: diagnosis.fixes(for: diagnosis.updateRemedy ?? diagnosis.taskRemedy))
        }
        text.field("Replicas", "\(counts.presentText) running", counts.isMissing ? .warn : .ok)
        text.field("Image", service.spec.task.container.image, .accent)
        text.field("Mode", service.spec.mode.arguments)
        text.field("Workload", diagnosis.workload.text?.localized ?? "")
        text.field("Stack", service.stack ?? "")
        text.labels("Labels", service.spec.labels.filter { !$0.key.hasPrefix("com.docker.stack.") })
        describeUpdate(service, into: &text)
        describeTasks(of: service.spec, into: &text)
        describeEndpoint(service, into: &text)
        meta(service.meta, id: service.id.description, into: &text)
        return text.lines
    }

    private func describeUpdate(_ service: Service, into text: inout Description) {
        text.section("Update")
        if let status = service.updateStatus {
            text.field("State", status.state.rawValue, status.state.isPaused ? .bad : .text)
            text.field("Message", cluster.updateText(of: service))
            let progress = rollouts.tracker(of: service.id).map {
                RolloutProgress(tracker: $0, now: now, in: cluster)
            }
            text.field("Stalled", progress?.standstillText ?? "", .warn)
            text.field("Started", status.startedAt.map { date($0) } ?? "")
            text.field("Completed", status.completedAt.map { date($0) } ?? "")
        }
        text.field("Update config", (service.spec.update ?? .standard).arguments)
        text.field("Rollback config", (service.spec.rollback ?? .standard).arguments)
        let history = ReleaseHistory(of: service, in: store, now: now)
        let releases = history.releases.reversed().map { release in
            let image = ImageMessages.short(release.spec.task.container.image)
            return "\(release.number)  \(image)  \(history.releases.outcomeText(of: release))"
        }
        if releases.count > 1 { text.list("Releases", releases) }
        let rollback: Rollback
        do {
            rollback = try Rollback(of: service, in: store, now: now)
        } catch {
            return text.field("Rollback", error.text(service: service.name), .dim)
        }
        let changes = cluster.differences(from: service.userSpec, to: rollback.spec)
        for (index, change) in changes.enumerated() {
            text.field(index == 0 ? "Rollback changes" : "", change.summary)
        }
    }

    /// Describes the task template of a spec.
    ///
    /// The fields come from `taskEntries`, so none is omitted.
    private func describeTasks(of spec: ServiceSpec, into text: inout Description) {
        text.section("Tasks")
        text.field("Restart", spec.task.restart.arguments)
        for entry in spec.taskEntries(network: { cluster.name(of: .network($0)).string }) {
            text.list(named: entry.field, entry.values.map(\.string))
        }
    }

    private func describeEndpoint(_ service: Service, into text: inout Description) {
        text.section("Network")
        text.field("Endpoint mode", service.spec.endpoint.modeWord)
        let ports = service.endpoint?.ports ?? service.spec.endpoint?.ports ?? []
        text.list("Ports", ports.map { $0.arguments + ($0.publishMode == .host ? "" : " ingress") })
        text.list(
            "Virtual IPs",
            (service.endpoint?.virtualIPs ?? []).map {
                "\($0.address) on \(cluster.name(of: .network($0.network)))"
            }
        )
    }

    func lines(_ task: SwarmTask) -> [Line] {
        var text = Description()
        text.section("Task")
        text.field("Name", cluster.slotName(of: task).string)
        let state = TaskAppearance(task, in: cluster).cell
        text.field("State", state.text.string, state.role)
        text.field("Error", task.shownError, .bad)
        text.field("Waiting", WaitReason.reason(task, in: store) ?? "", .warn)
        text.field("Node", task.nodeID.map { cluster.nodeName($0).string } ?? localized("none yet"))
        text.field("Image", task.image, .accent)
        text.field("Service", task.serviceName)
        text.section("Status")
        text.field("Desired", task.desiredState.word)
        text.field("Message", task.status.message)
        text.field("Since", date(task.status.timestamp))
        if let container = task.status.container {
            text.field("Container", container.id.short)
            text.field("Exit code", task.isDead ? "\(container.exitCode)" : "")
            text.field("PID", container.pid > 0 ? "\(container.pid)" : "")
        }
        text.list("Host ports", task.status.hostPorts.map(\.arguments))
        describeMilestones(task.milestones, into: &text)
        describeContainer(of: task, into: &text)
        describeVersion(of: task, into: &text)
        text.section("Network")
        for network in task.networks {
            text.field(
                LocalizedText(named: cluster.name(of: .network(network.network))),
                network.addresses.joined(separator: ", ")
            )
        }
        meta(task.meta, id: task.id.description, into: &text)
        return text.lines
    }

    /// Describes the task's container settings after template expansion (LIF-52).
    private func describeContainer(of task: SwarmTask, into text: inout Description) {
        let spec = task.spec.value.container
        let node = task.nodeID.flatMap { store.node($0)?.description }
        guard spec.hasTemplates, let own = try? task.container(on: node) else { return }
        text.section("Container, templates expanded")
        text.field("Hostname", own.hostname)
        text.list(
            "Environment",
            own.environment.map { MaskedText(entry: $0, repeating: own.environment).string }
        )
        text.list("Mounts", own.mounts.map { MaskedText($0.arguments).string })
    }

    private func describeMilestones(_ stones: TaskMilestones, into text: inout Description) {
        text.section("Timeline")
        let steps: [(LocalizedText, Moment?)] = [
            ("Created", stones.created), ("Assigned", stones.assigned),
            ("Preparing", stones.preparing), ("Starting", stones.starting),
            ("Running", stones.running), ("Ended", stones.ended),
        ]
        for (name, moment) in steps {
            guard let moment else { continue }
            text.field(name, "\(date(moment))  +\(Age.tenths(moment - stones.created)) s")
        }
    }

    private func describeVersion(of task: SwarmTask, into text: inout Description) {
        guard let service = store.service(task.serviceID) else {
            text.field("Service", "no longer exists", .dim)
            return
        }
        let isClean = RolloutTracker.isClean(task, for: service)
        text.field(
            "Spec",
            isClean ? "matches the current service spec" : "from an older service spec",
            isClean ? .ok : .warn
        )
    }
}
