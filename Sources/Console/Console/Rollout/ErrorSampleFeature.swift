import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Samples the logs of the releases on the screen, and compares their errors.
struct ErrorSampleFeature: ConsoleFeature {
    private struct Read {
        let stream: LogStreamID
        let task: SwarmTask
        let deadline: WallTime
        var lines: [LogLine] = []
    }

    /// The number of services that are sampled, the latest updates first.
    private static let serviceLimit = 8
    /// How long after its update a service is sampled without being selected.
    private static let watchTime = Duration.seconds(900)
    private static let pause = Duration.seconds(1)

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
        guard [.rollout, .stackRollout, .updates, .stackUpdates].contains(model.surface),
            model.history.past == nil, let shown = model.selection
        else { return model.errorSample.reset() }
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
        let services = sampledServices(of: shown, in: model).compactMap { store.service($0) }
            .compactMap { SampledTasks(of: $0, in: store) }
        model.errorSample.sample.forgetTasks(removedFrom: store)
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

    /// Returns the selected services, and the listed ones that are new or already have a warning.
    private static func sampledServices(of subject: ObjectReference, in model: ConsoleModel)
        -> [ServiceID]
    {
        func age(_ id: ServiceID) -> Duration? {
            guard let update = model.updates[id], update.kind == .update else { return nil }
            return model.clusterNow - update.end
        }
        let selected = model.rollouts.trackers(of: subject).map(\.service.id)
            .compactMap { id in age(id).map { (id: id, age: $0) } }
            .sorted { $0.age < $1.age }.map(\.id)
        let listed = model.updateList.items.compactMap(\.subject.service).filter { id in
            guard let age = age(id) else { return false }
            return age < watchTime || model.errorSample.errors[id]?.isWarning == true
        }
        return Array((selected + listed).uniqued().prefix(serviceLimit))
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
