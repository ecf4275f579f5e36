package import Basics
package import ClusterSession
package import Operations
package import SwarmModel
package import SwarmStore

/// Keeps the ``ChangeEntry`` of one change in the swarm, from its first write to its end.
///
/// The entry is saved in the background, so a failure to save it never stops the change.
package actor HistoryRecorder {
    @TaskLocal package static var current: HistoryRecorder?

    /// The longest time that a change waits for its entry.
    private static let waitLimit = Duration.milliseconds(900)
    /// The time in which a write is repeated after conflicts with other writers.
    private static let retryLimit = Duration.seconds(5)
    private static let longestText = 1_000

    private let title: String?
    private let note: String
    /// The requests so far, which are the title of a change that has none.
    private var requests: [String] = []
    private var retiredNode: NodeID?
    private var mask = CredentialMask()
    private var meter = DowntimeMeter()

    private var session: (any ClusterSession)?
    private var era: UInt64 = 0
    private var entry: ChangeEntry?
    private var isEndSaved = false
    /// A crash loop must not cause a write for each crash.
    private var nextProgressSave = Moment.zero
    /// The state of the history that a write has replaced, or has found to be outdated.
    private var outdatedRevision: [UInt64]?
    private var watching: Task<Void, Never>?
    private var saving: Task<EngineError?, Never>?

    package init(title: String? = nil, note: String = "") {
        self.title = title
        self.note = note
    }

    package var hasEntry: Bool { entry != nil }

    package func add(retirementOf node: NodeID) { retiredNode = node }

    /// Whether a service that the change affects has no running task.
    package var hasOutage: Bool { meter.downtime.contains { $0.since != nil } }

    func add(request: String) { requests.append(request) }

    /// Records a write that the swarm has accepted, given the cluster before it.
    func add(_ command: ClusterCommand, before: ClusterSnapshot, in session: any ClusterSession)
        async
    {
        let store = before.store
        guard let (verb, name) = command.summary(in: store) else { return }
        if requests.isEmpty { requests = ["\(verb) \(name)"] }
        let isFirst = begin(at: before, in: session)
        entry?.subjects += command.subjects(in: store)
        entry?.effects += command.effects(in: store)
        mask.learn(command.spec?.task.container.environment ?? [])
        meter.include(command, in: before)
        if isFirst { await saveStart() }
    }

    /// Records work that changes a node or a volume without a write to the swarm.
    package func addWork(
        on nodes: [String] = [],
        since start: ClusterSnapshot? = nil,
        in session: any ClusterSession
    ) async {
        let latest = await session.snapshot()
        let isFirst = begin(at: start ?? latest, in: session)
        entry?.subjects += nodes
        if isFirst { await saveStart() }
    }

    /// Saves nothing more, because the user has asked to delete all of skep's records.
    package func discard() async {
        _ = await waitUntilSaved()
        watching?.cancel()
        session = nil
    }

    /// Returns whether the entry is new.
    private func begin(at snapshot: ClusterSnapshot, in session: any ClusterSession) -> Bool {
        guard entry == nil else { return false }
        era = snapshot.era
        nextProgressSave = snapshot.now
        meter = DowntimeMeter(in: snapshot)
        entry = ChangeEntry(
            id: String(UInt32.random(in: 0x1000_0000...UInt32.max), radix: 16),
            author: ReleaseAuthor.current,
            startedAt: snapshot.wallTime(of: snapshot.now)
        )
        watch(session)
        return true
    }

    /// Uses this session from now on, which a change needs before it removes the attached manager.
    package func watch(_ session: any ClusterSession) {
        self.session = session
        watching?.cancel()
        watching = Task {
            for await latest in await session.snapshots() {
                observe(latest)
                try? await Task.sleep(for: latest.store.restAfterScan)
            }
        }
    }

    private func saveStart() async {
        save()
        // A new config takes a random ID, so a seeded cluster needs a fixed order of writes.
        if await session?.snapshot().source.isEmbedded == true { _ = await waitUntilSaved() }
    }

    /// Saves an outage before the end, so that it is known even if this skep is killed.
    private func observe(_ snapshot: ClusterSnapshot) {
        guard entry?.result == nil, snapshot.era == era else { return }
        meter.observe(snapshot)
        guard meter.downtime != entry?.downtime, snapshot.now >= nextProgressSave else { return }
        nextProgressSave = snapshot.now + Lease.heartbeatInterval
        entry?.downtime = meter.downtime
        save()
    }

    /// Ends the entry if the change has written anything, and returns why it could not be saved.
    package func finish(_ result: ChangeEntry.Result, reason: String?) async -> EngineError? {
        watching?.cancel()
        guard let session, entry != nil, entry?.result == nil else { return nil }
        let snapshot = await session.snapshot()
        meter.observe(snapshot)
        if result != .done { meter.continueCrashLoops(in: snapshot) }
        let claims = result == .done ? [] : Claim.all(in: snapshot.store, now: snapshot.now)
        let left = claims.first { $0.concerns(entry?.subjects ?? [], in: snapshot.store) }
        entry?.result = result
        entry?.reason = (reason ?? left?.progress).map { masked($0) }
        entry?.downtime = meter.downtime
        save()
        return await waitUntilSaved()
    }

    private func masked(_ text: String) -> String { mask.text(text, limit: Self.longestText) }

    // MARK: - Saving

    private func save() {
        saving = Task { [previous = saving] in
            _ = await previous?.value
            return await write()
        }
    }

    /// This also waits in a canceled task, because an interrupted change still gets its end.
    private func waitUntilSaved() async -> EngineError? {
        let waiting = Task { [saving] in await Task { await saving?.value }.valueUnlessCanceled }
        let timer = Task {
            try await Task.sleep(for: Self.waitLimit)
            waiting.cancel()
        }
        defer { timer.cancel() }
        return await waiting.value ?? .notInTime
    }

    private func write() async -> EngineError? {
        let deadline = ContinuousClock.now + Self.retryLimit
        while .now < deadline, let session {
            let snapshot = await session.snapshot()
            // After a rewind, the change has never happened.
            guard snapshot.era == era, !snapshot.deniedKinds.contains("config"),
                !isEndSaved, let entry = completedEntry(at: snapshot)
            else { return nil }
            let history = ChangeHistory(in: snapshot.store)
            if history.revision == outdatedRevision {
                try? await Task.sleep(for: .milliseconds(10))
                continue
            }
            do throws(EngineError) {
                for command in history.writes(of: entry) { try await session.sendRecord(command) }
                isEndSaved = entry.result != nil
                outdatedRevision = history.revision
                return nil
            } catch {
                guard error.isFromOtherWriter else { return error }
                outdatedRevision = history.revision
            }
        }
        return .notInTime
    }

    private func completedEntry(at snapshot: ClusterSnapshot) -> ChangeEntry? {
        guard var entry else { return nil }
        entry.updatedAt = max(entry.startedAt, snapshot.wallTime(of: snapshot.now))
        entry.title = masked(title ?? requests.uniqued().joined(separator: ", "))
        entry.note = note.isEmpty ? nil : masked(note)
        entry.retiredNode = retiredNode
        entry.subjects = entry.subjects.uniqued()
        entry.effects = entry.effects.uniqued()
        return entry
    }
}

extension EngineError {
    fileprivate static let notInTime = EngineError(
        status: 504,
        message: "the swarm did not accept it within a second"
    )

    fileprivate var isFromOtherWriter: Bool {
        [404, 409].contains(status) || message.contains(Self.outOfSequence.message)
    }
}

extension Store {
    /// The pause after reading every task, which leaves the cores to the console in a huge cluster.
    package var restAfterScan: Duration { .milliseconds(20) * (taskCount / 1_000) }
}
