import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

extension ConsoleModel {
    mutating func changeRollout(_ change: (inout RolloutPage) -> Void) {
        guard case .rollout(var page) = pages.top.body else { return }
        change(&page)
        pages.top.body = .rollout(page)
    }

    mutating func moveInRollout(_ movement: Movement) {
        let height = RolloutLayout(layout.content).rows.rows
        guard case .rollout(let page) = pages.top.body else { return }
        let reading = rollouts.tracker(of: page.service).map {
            RolloutProgress(tracker: $0, now: clusterNow, in: cluster)
        }
        let count = reading?.total ?? 0
        let first = reading.map { page.firstRow($0, height: height) } ?? 0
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

extension RolloutPage {
    /// Returns the index of the first visible row.
    ///
    /// It follows the active slot unless the user scrolled.
    func firstRow(_ reading: RolloutProgress, height: Int) -> Int {
        let last = max(0, reading.total - height)
        guard follows, let active = reading.firstActiveIndex else { return min(top, last) }
        return min(max(0, active - height / 3), last)
    }
}

extension ConsoleModel {
    /// Opens a service's rollout screen.
    ///
    /// Jobs have no rolling updates, so their task list opens instead.
    mutating func openRollout(_ id: ServiceID) -> [ConsoleEffect] {
        if cluster?.store.service(id)?.spec.mode.isJob == true {
            toast("jobs have no rollout; showing the tasks instead", .information)
            return openTable(.tasks(.service(id)))
        }
        if let present = history.past?.present ?? cluster { rollouts.open(id, in: present) }
        history.openRollout(id, shown: cluster)
        return open(.rollout(RolloutPage(service: id)))
    }

    mutating func openRolloutOfSelection() -> [ConsoleEffect] {
        situation.service.map { openRollout($0.id) } ?? []
    }
}
