package import Basics
import Glibc
import POSIX
package import Replicas
package import SwarmModel

/// Runs replicas as processes on this host.
///
/// Each replica has a supervisor process (shim) that outlives skep and records what happens to the
/// replica. skep gets all its information from those records, whether it just started the replica
/// or found it from a previous run.
///
/// On every host, no process that a replica starts outlives it, even in another session. Its
/// secrets stay in memory, and its log size is bounded. Other features depend on the host. CPU,
/// memory and process limits need cgroup v2 with those controllers (``heldLimits``). Running as
/// another user needs root. Files appear at their target paths only with namespaces, and otherwise
/// environment variables give their locations. Images, separate networks, capabilities and sysctls
/// are not supported.
package actor ProcessRuntime: ReplicaRuntime {
    let settings: ProcessSettings
    let groups: ControlGroups?
    /// The directory for in-memory files, or `nil` if there is none.
    let memory: String?
    let events: AsyncStream<ProcessEvent>.Continuation
    let wakeup = LogNotifier()

    var localReplicas: [TaskID: LocalReplica] = [:]
    var addressAllocator = ReplicaAddressAllocator()
    private var listener: AsyncStream<ReplicaReport>.Continuation?
    /// Start failures that have not been delivered to a listener.
    ///
    /// They are not recorded on disk.
    private var unheard: [ReplicaReport] = []

    /// Finds the replicas left by a previous run.
    ///
    /// - Throws: a ``ReplicaError`` if the directory is unusable.
    package init(_ settings: ProcessSettings) throws {
        self.settings = settings
        try Files.makeDirectory(settings.directory + "/replicas")
        chmod(settings.directory, 0o700)
        let name = RuntimePaths.name(of: settings.directory)
        let location = settings.memory ?? RuntimePaths.memory
        memory = try location.map { location throws(ReplicaError) in
            try RuntimePaths.shared(at: location, name: name)
        }
        let base = settings.cgroup ?? ControlGroups.base ?? ""
        groups = base.isEmpty ? nil : ControlGroups(under: base, name: name)
        let (stream, events) = AsyncStream.makeStream(of: ProcessEvent.self)
        self.events = events
        for name in Files.names(in: settings.directory + "/replicas") {
            let directory = ReplicaDirectory(path: "\(settings.directory)/replicas/\(name)")
            guard let task = TaskID(name) else { continue }
            guard let home = directory.home else {
                // The directory was only partly created or partly removed.
                Files.remove(directory.path)
                continue
            }
            var localReplica = LocalReplica(directory: directory, home: home)
            localReplica.adopt(task, events)
            localReplicas[task] = localReplica
            addressAllocator.note(home)
        }
        Task { [weak self] in
            for await event in stream { await self?.take(event) }
        }
    }

    /// The limits that this host can enforce, out of `cpu`, `memory` and `pids`, or `nil` without
    /// cgroups.
    ///
    /// Without cgroups, a process can outlive its replica only if it has cleared its environment
    /// and the shim is killed.
    package var heldLimits: Set<String>? { groups?.controllers }

    // MARK: - Goals

    package func bring(_ replica: Replica, to goal: ReplicaGoal) async {
        switch goal {
        case .ready:
            if localReplicas[replica.task] == nil, make(replica) { announce(replica.task, .ready) }
        case .running:
            if localReplicas[replica.task] == nil, !make(replica) { return }
            start(replica)
        case .stopped(let signal, let grace):
            stop(replica.task, .init(signal: signal ?? UInt8(SIGTERM), grace: grace))
        }
    }

    package func remove(_ task: TaskID) async {
        guard localReplicas[task] != nil else { return }
        stop(task, .init(signal: UInt8(SIGKILL), grace: .zero))
        guard localReplicas[task]?.isAtRest == true else {
            await withCheckedContinuation { localReplicas[task]?.leaving.append($0) }
            return
        }
        forget(task)
    }

    package func send(_ signal: UInt8, to task: TaskID) async {
        guard case .running(let start) = localReplicas[task]?.stage else { return }
        kill(start.pid, Int32(signal))
    }

    package func removeVolume(_ name: String, on node: String) async {
        if Mounts.isName(name) { Files.remove("\(volumes(of: node))/\(name)") }
    }

    package func known() async -> [TaskID] { localReplicas.keys.sorted() }

    package func leave() async {
        for localReplica in localReplicas.values {
            localReplica.watch?.end()
            localReplica.health?.cancel()
        }
        events.finish()
        listener?.finish()
    }

    package func volumeNames() -> [String] {
        let root = settings.directory + "/volumes"
        return Files.names(in: root).flatMap { node in
            Files.names(in: "\(root)/\(node)").filter {
                !Files.names(in: "\(root)/\(node)/\($0)").isEmpty
            }
        }
    }

    package func removeEverything() async {
        let tasks = localReplicas.keys.sorted()
        for task in tasks { stop(task, .init(signal: UInt8(SIGKILL), grace: .zero)) }
        for task in tasks { await remove(task) }
        await leave()
        groups?.removeAll()
        // An earlier release could create a cluster among the user's own files.
        for name in ["volumes", "work"] { Files.remove(settings.directory + "/" + name) }
        rmdir(settings.directory + "/replicas")
        rmdir(settings.directory)
        if let memory { Files.remove(memory) }
    }

    // MARK: - Output

    package func lines(
        of task: TaskID,
        follow: Bool,
        tail: Int?
    ) async -> AsyncStream<[ReplicaLine]> {
        guard let directory = localReplicas[task]?.directory else {
            return AsyncStream { $0.finish() }
        }
        let changes = follow ? wakeup.changes(in: directory.path) : nil
        let reader = ReplicaLogReader(directory.logPath, tail: tail, changes: changes)
        return AsyncStream { await reader.next() }
    }

    // MARK: - Reports

    package func reports() async -> AsyncStream<ReplicaReport> {
        listener?.finish()
        let (stream, sink) = AsyncStream.makeStream(of: ReplicaReport.self)
        listener = sink
        for task in localReplicas.keys.sorted() {
            for report in status(of: task) { sink.yield(report) }
        }
        for report in unheard { sink.yield(report) }
        unheard = []
        return stream
    }

    func announce(_ task: TaskID, _ event: ReplicaReport.Event, at time: WallTime? = nil) {
        let report = ReplicaReport(task: task, event: event, time: time ?? .now)
        if let listener {
            listener.yield(report)
        } else if case .refused = event {
            unheard.append(report)
        }
    }

    private func status(of task: TaskID) -> [ReplicaReport] {
        guard let localReplica = localReplicas[task] else { return [] }
        let start = localReplica.directory.start.map { start in
            ReplicaReport(task: task, event: localReplica.started(start, task), time: start.time)
        }
        switch localReplica.stage {
        case .ready: return [ReplicaReport(task: task, event: .ready, time: .now)]
        case .starting: return []
        case .running:
            let health = localReplica.directory.isHealthy.map {
                ReplicaReport(task: task, event: .health(isHealthy: $0, record: nil), time: .now)
            }
            return [start, health].compactMap { $0 }
        case .ended(let end):
            let event = ReplicaReport.Event.ended(code: end.code, error: end.text)
            return [start, ReplicaReport(task: task, event: event, time: end.time)].compactMap {
                $0
            }
        }
    }
}
