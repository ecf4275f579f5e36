import Basics
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Why a service comes first on the dashboard, the most urgent reason first.
enum Urgency: CaseIterable, Comparable, Sendable {
    case likelyCause, failing, degraded, updating
}

/// Orders the dashboard's services by urgency.
struct UrgencyFeature: ConsoleFeature {
    /// How long a service keeps its position after it improves, so that a crash loop moves no rows.
    private static let holdTime = Duration.seconds(20)

    private var current: [ServiceID: Urgency] = [:]
    private var shown: [ServiceID: Urgency] = [:]
    private var holds: [ServiceID: WallTime] = [:]
    private var reading = 0

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard case .sync = event, let cluster = model.shownCluster else { return [] }
        let now = model.now
        if model.urgency.reading != model.findings.readings {
            model.urgency.reading = model.findings.readings
            model.urgency.current = urgencies(
                in: cluster,
                problems: model.findings.all.filter(\.needsAttention)
            )
            model.urgency.advance(to: now)
        } else if nextWake(in: model).map({ $0 <= now }) == true {
            model.urgency.advance(to: now)
        }
        // The keys of a lesson's solution count the rows in the order of their names.
        let shown = model.lessons.run == nil ? model.urgency.shown : [:]
        guard case .dashboard(let dashboard) = model.pages.top.body,
            dashboard.services.urgencies != shown
        else { return [] }
        let isFirstFrame = model.urgency.reading == 1
        let causes = [shown, dashboard.services.urgencies].map { $0.filter { $1 == .likelyCause } }
        let hasNewCause = !causes[0].isEmpty && causes[0] != causes[1]
        model.changeDashboard { dashboard in
            dashboard.services.urgencies = shown
            dashboard.services.isStale = true
            dashboard.services.builtAt = WallTime(nanoseconds: .min)
        }
        model.refreshLists()
        model.forEachVisibleTable { table, height in
            // A selection that the user never made must not scroll the urgent rows out of view.
            if !table.hasChosenRow, isFirstFrame || hasNewCause || table.index >= height {
                table.resetSelection()
            }
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.urgency.holds.values.min() }

    private static func urgencies(in cluster: ClusterState, problems: [Finding])
        -> [ServiceID: Urgency]
    {
        var urgencies: [ServiceID: Urgency] = [:]
        for service in cluster.store.services
        where service.updateStatus?.state.isActive == true || service.spec.canary != nil {
            urgencies[service.id] = .updating
        }
        for problem in problems.reversed() {
            guard let id = ServiceID(problem.id), cluster.store.service(id) != nil else { continue }
            let urgency: Urgency = problem.severity == .failure ? .failing : .degraded
            urgencies[id] = problem.followers > 0 ? .likelyCause : urgency
        }
        return urgencies
    }

    private mutating func advance(to now: WallTime) {
        let hasCause = current.values.contains(.likelyCause)
        for id in Set(shown.keys).union(current.keys) {
            let hasImproved = shown[id].map { old in current[id].map { $0 > old } ?? true } ?? false
            let end = holds[id] ?? now + Self.holdTime
            let isReplacedCause = shown[id] == .likelyCause && hasCause
            if hasImproved, now < end, !isReplacedCause {
                holds[id] = end
            } else {
                holds[id] = nil
                shown[id] = current[id]
            }
        }
    }
}
