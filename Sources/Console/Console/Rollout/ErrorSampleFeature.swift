import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Samples the logs of the releases that the rollout screen shows, and compares their errors.
struct ErrorSampleFeature: ConsoleFeature {
    private struct Read {
        let stream: LogStreamID
        let task: SwarmTask
        let deadline: WallTime
        var lines: [LogLine] = []
    }

    /// The number of a stack's services that are sampled, the latest updates first.
    private static let serviceLimit = 8
    private static let pause = Duration.seconds(1)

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
        case .rewound: return model.errorSample.reset(for: nil)
        case .sync: return sync(&model)
        default: return []
        }
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        let feature = model.errorSample
        return feature.read?.deadline ?? (feature.errors.isEmpty ? nil : feature.nextLook)
    }

    private static func sync(_ model: inout ConsoleModel) -> [ConsoleEffect] {
        var shown: ObjectReference?
        if case .rollout(let page) = model.pages.top.body, model.history.past == nil {
            shown = page.subject
        }
        var effects = shown == model.errorSample.subject ? [] : model.errorSample.reset(for: shown)
        let now = model.clusterNow
        if let read = model.errorSample.read {
            guard model.now >= read.deadline else { return effects }
            effects += model.errorSample.endRead(isComplete: false, at: now)
        }
        guard let shown, let store = model.cluster?.store,
            model.errorSample.nextLook.map({ model.now >= $0 }) ?? true
        else { return effects }
        let services = model.rollouts.trackers(of: shown).compactMap {
            store.service($0.service.id)
        }
        .filter { $0.latestUpdateTime != nil || $0.spec.canary != nil }
        .sorted { $0.meta.updatedAt > $1.meta.updatedAt }.prefix(serviceLimit)
        .compactMap { SampledTasks(of: $0, in: store) }
        let sample = model.errorSample.sample
        model.errorSample.errors = services.reduce(into: [:]) {
            $0[$1.service.id] = ReleaseErrors(of: $1, in: sample)
        }
        model.errorSample.nextLook = model.now + pause
        guard let task = sample.next(in: services, now: now) else { return effects }
        let stream = model.takeStreamID()
        let deadline = model.now + ErrorSample.timeout
        model.errorSample.read = Read(stream: stream, task: task, deadline: deadline)
        return effects + [.openLogs(ErrorSample.request(for: task), stream)]
    }

    private mutating func endRead(isComplete: Bool, at now: Moment) -> [ConsoleEffect] {
        guard let read else { return [] }
        sample.store(isComplete ? read.lines : nil, of: read.task, at: now)
        self.read = nil
        nextLook = nil
        return [.closeLogs(read.stream)]
    }

    private mutating func reset(for subject: ObjectReference?) -> [ConsoleEffect] {
        let effects: [ConsoleEffect] = read.map { [.closeLogs($0.stream)] } ?? []
        self = Self()
        self.subject = subject
        return effects
    }
}
