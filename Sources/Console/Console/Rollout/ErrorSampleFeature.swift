import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Samples the logs of the releases on the screen and of the last hour, and compares their errors.
struct ErrorSampleFeature: ConsoleFeature {
    private static let pause = Duration.seconds(1)
    private static let backgroundPause = Duration.seconds(5)

    /// The selected service or stack, or `nil` if the screen shows no releases.
    private var subject: ObjectReference?
    private var sample = ErrorSample()
    private var recent: [SampledTasks] = []
    private var selected: [SampledTasks] = []
    /// The logs that were due at the last look, and have not been requested yet.
    private var unread: [TaskID] = []
    private(set) var read: LogStreamID?
    /// The time at which to look for a log that is due, or `nil` to look at once.
    private var nextLook: WallTime?
    private(set) var errors: [ServiceID: ReleaseErrors] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        // The response to a read from before a rewind is dropped.
        case .received(.errorSample(let id, let sample)) where id == model.errorSample.read:
            model.errorSample.sample.merge(sample)
            model.errorSample.read = nil
            compare(in: &model)
        case .rewound: model.errorSample = Self()
        case .sync: return sync(&model)
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        let feature = model.errorSample
        return feature.read != nil || feature.errors.isEmpty ? nil : feature.nextLook
    }

    private static func sync(_ model: inout ConsoleModel) -> [ConsoleEffect] {
        guard model.history.past == nil, model.replay == nil else {
            model.errorSample = Self()
            return []
        }
        let showsReleases = [.rollout, .stackRollout, .updates, .stackUpdates].contains(
            model.surface
        )
        let shown = showsReleases ? model.selection : nil
        if shown != model.errorSample.subject, model.updateList.settlesAt == nil {
            model.errorSample.subject = shown
            model.errorSample.nextLook = nil
        }
        if model.errorSample.read != nil { return [] }
        if model.errorSample.nextLook.map({ model.now >= $0 }) ?? true {
            look(at: shown, isWatched: showsReleases, in: &model)
        }
        let batch = model.errorSample.unread.prefix(SampledTasks.taskLimit)
        if batch.isEmpty { return [] }
        model.errorSample.unread.removeFirst(batch.count)
        let id = model.takeStreamID()
        model.errorSample.read = id
        return [.sampleErrors(Array(batch), id)]
    }

    /// Chooses the tasks, which reads every service and is too slow to repeat for each log.
    private static func look(
        at shown: ObjectReference?,
        isWatched: Bool,
        in model: inout ConsoleModel
    ) {
        guard let cluster = model.cluster else { return }
        let store = cluster.store
        let now = model.clusterNow
        var feature = model.errorSample
        feature.selected = (shown.map { selectedServices(of: $0, in: model) } ?? [])
            .compactMap { store.service($0) }.compactMap { SampledTasks(of: $0, in: store) }
        feature.recent = SampledTasks.recent(in: store, now: now, keeping: cluster.releaseErrors)
        feature.sample.forgetTasks(removedFrom: store)
        feature.unread = feature.sample.due(
            in: feature.selected + feature.recent,
            atLeastEvery: isWatched
                ? ErrorSample.foregroundInterval : ErrorSample.backgroundInterval,
            now: now
        ).map(\.id).uniqued()
        feature.nextLook = model.now + (isWatched ? pause : backgroundPause)
        model.errorSample = feature
        compare(in: &model)
    }

    private static func compare(in model: inout ConsoleModel) {
        let feature = model.errorSample
        let recent = feature.sample.comparisons(of: feature.recent)
        model.cluster?.releaseErrors = recent
        model.errorSample.errors = recent.merging(feature.sample.comparisons(of: feature.selected))
        { $1 }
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
}
