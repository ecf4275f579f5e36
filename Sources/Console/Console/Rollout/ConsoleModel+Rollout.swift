import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    mutating func changeRollout(_ change: (inout RolloutPage) -> Void) {
        guard case .rollout(var page) = pages.top.body else { return }
        change(&page)
        pages.top.body = .rollout(page)
    }

    mutating func moveInRollout(_ movement: Movement) {
        guard case .rollout(let page) = pages.top.body, let view = rolloutView(of: page) else {
            return
        }
        let (count, first, height) = (view.total, view.first, view.height)
        changeRollout { page in
            let last = max(0, count - height)
            let target =
                movement == .bottom
                ? last : movement.target(from: first, count: count, height: height)
            page.top = min(max(0, target), last)
            page.follows = false
        }
    }
}

extension ConsoleModel {
    /// The rollout on the screen, which has a page of its own or is below the list of updates.
    var shownRollout: (page: RolloutPage, area: Rect)? {
        if case .rollout(let page) = pages.top.body { return (page, layout.content) }
        guard let list = updatesPage, let subject = selection, let cluster = shownCluster else {
            return nil
        }
        if let service = subject.service.flatMap({ cluster.store.service($0) }) {
            // A job has no rollout, and that of a waiting service would be its previous one.
            if cluster.diagnosis(of: service).workload.exits || isWaiting(service) { return nil }
        }
        let area = layout.panes(listing: list.lines.count).details
        return area.isEmpty ? nil : (RolloutPage(subject: subject, isPreview: true), area)
    }

    /// Whether the service is in a later wave of its stack's deployment.
    func isWaiting(_ service: Service) -> Bool {
        service.stack.flatMap(updates.deployment)?.waiting.contains { $0.name == service.name }
            == true
    }

    func deployment(of subject: ObjectReference) -> LatestDeployment? {
        if case .stack(let name) = subject { updates.deployment(of: name) } else { nil }
    }

    /// Returns the contents of a rollout page, or `nil` if its service or stack no longer exists.
    func rolloutView(of page: RolloutPage, in content: Rect? = nil) -> RolloutView? {
        shownCluster.flatMap { cluster in
            RolloutView(
                page,
                rollouts: shownRollouts,
                deployment: deployment(of: page.subject),
                cluster: cluster,
                now: clusterNow,
                probeRows: probe.run?.rows ?? 0,
                favorsChart: hasCompactLesson(at: size) && !page.isPreview,
                failureText: { lines(ofFailed: $0, in: cluster) },
                verdict: { RolloutVerdict(of: page.subject, among: $0, in: self) },
                in: content ?? layout.content
            )
        }
    }

    /// Returns a failed task's error and its last log lines.
    private func lines(ofFailed task: SwarmTask, in cluster: ClusterState) -> [Line] {
        let node = task.nodeID.map { cluster.nodeName($0).string } ?? "-"
        let error = task.errorText ?? task.state.word
        let head = Line("  ✗ \(task.id.short) on \(node): \(error)", .bad)
        let stream = logs.rollout?.failure.flatMap { $0.task == task.id ? $0.stream : nil }
        guard let buffer = stream.flatMap({ logs.buffers[$0] }), buffer.count > 0 else {
            // Without log lines, a long error can use their rows.
            return Array(
                head.wrapped(toWidth: layout.logArea.columns, indent: 4).prefix(
                    RolloutView.failureLines + 1
                )
            )
        }
        return [head]
            + buffer.numbers.suffix(RolloutView.failureLines).map {
                [Span("    │ ".safe, .bad), Span(buffer[$0].line.plainText)]
            }
    }

    /// The services whose releases the current screen compares, in the present.
    var comparedServices: [ServiceID] {
        guard let page = shownRollout?.page, history.past == nil,
            let store = cluster?.store
        else { return [] }
        return store.canaries(of: page.subject).prefix(RolloutView.comparedServices).map(\.id)
    }

    /// Opens a service's rollout screen.
    ///
    /// Jobs have no rolling updates, so their task list opens instead.
    mutating func openRollout(_ id: ServiceID) -> [ConsoleEffect] {
        if cluster?.store.service(id)?.spec.mode.isJob == true {
            toast("jobs have no rollout; showing the tasks instead", .information)
            return openTable(.tasks(.service(id)))
        }
        return openRollout(of: .service(id))
    }

    /// Opens a service's rollout screen, unless it is already open.
    mutating func showRollout(of id: ServiceID) -> [ConsoleEffect] {
        if case .rollout(let page) = pages.top.body, page.subject == .service(id) { return [] }
        return openRollout(id)
    }

    mutating func openRollout(of subject: ObjectReference) -> [ConsoleEffect] {
        followRollouts(of: subject)
        return open(.rollout(RolloutPage(subject: subject)))
    }

    /// Tracks the slots of a service or of a stack's services, even if their updates have ended.
    mutating func followRollouts(of subject: ObjectReference) {
        var services = [subject.service].compactMap(\.self)
        if case .stack(let name) = subject {
            services = cluster?.stacks.members[name]?.services ?? []
        }
        for id in services {
            if let present = history.past?.present ?? cluster { rollouts.open(id, in: present) }
            history.openRollout(id, shown: cluster)
        }
    }

    mutating func openRolloutOfSelection() -> [ConsoleEffect] {
        situation.service.map { openRollout($0.id) } ?? []
    }
}
