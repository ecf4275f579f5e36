import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Samples the logs of the releases on the screen and of the last hour, and compares their errors.
struct ErrorSampleFeature: ConsoleFeature {
    private struct Read {
        let stream: LogStreamID
        let task: SwarmTask
        let deadline: WallTime
        var lines: [LogLine] = []
    }

    private static let pause = Duration.seconds(1)
    private static let backgroundPause = Duration.seconds(5)

    /// The selected service or stack, or `nil` if the screen shows no releases.
    private var subject: ObjectReference?
    private var sample = ErrorSample()
    private var read: Read?
    /// The time at which to look for a log that is due, or `nil` to look at once.
    private var nextLook: WallTime?
    private(set) var errors: [ServiceID: ReleaseErrors] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        let now = model.clusterNow
        switch event {
        case .received(.logLines(let stream, let lines, let ended))
        where stream == model.errorSample.read?.stream:
            model.errorSample.read?.lines += lines
            return ended ? model.errorSample.endRead(isComplete: true, at: now) : []
        case .rewound: return model.errorSample.reset()
        case .sync: return sync(&model)
        default: return []
        }
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        let feature = model.errorSample
        return feature.read?.deadline ?? (feature.errors.isEmpty ? nil : feature.nextLook)
    }

    private static func sync(_ model: inout ConsoleModel) -> [ConsoleEffect] {
        guard model.history.past == nil, model.replay == nil else {
            return model.errorSample.reset()
        }
        let showsReleases = [.rollout, .stackRollout, .updates, .stackUpdates].contains(
            model.surface
        )
        let shown = showsReleases ? model.selection : nil
        if shown != model.errorSample.subject, model.updateList.settlesAt == nil {
            model.errorSample.subject = shown
            model.errorSample.nextLook = nil
        }
        var effects: [ConsoleEffect] = []
        let now = model.clusterNow
        if let read = model.errorSample.read {
            guard model.now >= read.deadline else { return effects }
            effects += model.errorSample.endRead(isComplete: false, at: now)
        }
        guard let store = model.cluster?.store,
            model.errorSample.nextLook.map({ model.now >= $0 }) ?? true
        else { return effects }
        let selected = (shown.map { selectedServices(of: $0, in: model) } ?? [])
            .compactMap { store.service($0) }.compactMap { SampledTasks(of: $0, in: store) }
        let recent = SampledTasks.recent(
            in: store,
            now: now,
            keeping: model.cluster?.releaseErrors ?? [:]
        )
        model.errorSample.sample.forgetTasks(removedFrom: store)
        let sample = model.errorSample.sample
        model.errorSample.errors = sample.comparisons(of: recent + selected)
        model.cluster?.releaseErrors = sample.comparisons(of: recent)
        model.errorSample.nextLook = model.now + (showsReleases ? pause : backgroundPause)
        let next =
            showsReleases
            ? sample.next(in: selected + recent, now: now)
            : sample.due(in: recent, atLeastEvery: ErrorSample.backgroundInterval, now: now).first
        guard let task = next else { return effects }
        let stream = model.takeStreamID()
        let deadline = model.now + ErrorSample.timeout
        model.errorSample.read = Read(stream: stream, task: task, deadline: deadline)
        return effects + [.openLogs(ErrorSample.request(for: task), stream)]
    }

    /// Returns the updated services of the selection, the latest updates first.
    private static func selectedServices(of subject: ObjectReference, in model: ConsoleModel)
        -> [ServiceID]
    {
        let updates = model.rollouts.trackers(of: subject).map(\.service.id).compactMap { id in
            model.updates[id].flatMap { $0.kind == .update ? (id: id, end: $0.end) : nil }
        }
        return updates.sorted { $0.end > $1.end }.prefix(SampledTasks.serviceLimit).map(\.id)
    }

    private mutating func endRead(isComplete: Bool, at now: Moment) -> [ConsoleEffect] {
        guard let read else { return [] }
        sample.store(isComplete ? read.lines : nil, of: read.task, at: now)
        self.read = nil
        nextLook = nil
        return [.closeLogs(read.stream)]
    }

    private mutating func reset() -> [ConsoleEffect] {
        let effects: [ConsoleEffect] = read.map { [.closeLogs($0.stream)] } ?? []
        self = Self()
        return effects
    }
}
