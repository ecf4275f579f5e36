import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Counts the error lines of the canaries that the rollout screen compares.
struct CanaryFeature: ConsoleFeature {
    private var streams: [ServiceID: LogStreamID] = [:]
    private(set) var errors: [ServiceID: ErrorLines] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.logLines(let stream, let lines, let ended)):
            guard let service = model.canaries.streams.first(where: { $0.value == stream })?.key
            else { break }
            let now = model.clusterNow
            model.canaries.errors[service]?.add(lines, now: now)
            // Without the log, the rate is unknown instead of zero.
            if ended { model.canaries.errors[service] = nil }
        case .sync: return sync(&model)
        default: break
        }
        return []
    }

    private static func sync(_ model: inout ConsoleModel) -> [ConsoleEffect] {
        let shown = model.comparedServices
        var effects: [ConsoleEffect] = []
        for (service, stream) in model.canaries.streams where !shown.contains(service) {
            model.canaries.streams[service] = nil
            model.canaries.errors[service] = nil
            effects.append(.closeLogs(stream))
        }
        for service in shown where model.canaries.streams[service] == nil {
            let stream = model.takeStreamID()
            model.canaries.streams[service] = stream
            model.canaries.errors[service] = ErrorLines()
            let request = LogRequest(
                target: .service(service),
                tail: nil,
                since: model.clusterNow - ErrorLines.window
            )
            effects.append(.openLogs(request, stream))
        }
        return effects
    }
}

extension ConsoleModel {
    /// The services whose releases the current screen compares, in the present.
    var comparedServices: [ServiceID] {
        guard case .rollout(let page) = pages.top.body, history.past == nil,
            let store = cluster?.store
        else { return [] }
        return store.canaries(of: page.subject).prefix(RolloutView.comparedServices).map(\.id)
    }
}
