import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Why a task ended: what the swarm knows, put together with what its node's engine tells.
struct DeathReport {
    /// What brought it to its end.
    enum Cause: String {
        case done, killedForMemory, unhealthy, stopped, notStarted, lost, exit, alive
    }

    /// Ends of one kind that came before in the same place.
    struct EarlierEnds: Hashable {
        let reason: String
        var count: Int
    }

    let task: SwarmTask
    let cluster: ClusterState
    /// `nil` while the node is asked.
    let postMortem: PostMortem?

    var remains: ContainerRemains? { try? postMortem?.container.get() }

    /// Of the process; `nil` where none has ended.
    var exitCode: Int32? {
        guard task.isDead else { return nil }
        if let remains, remains.start != nil || remains.exitCode != 0 { return remains.exitCode }
        guard let container = task.status.container, task.state != .rejected else { return nil }
        if container.exitCode == 0, task.state == .failed || task.state == .orphaned { return nil }
        return container.exitCode
    }

    var cause: Cause {
        guard task.isDead else { return .alive }
        if remains?.wasKilledForMemory == true { return .killedForMemory }
        if task.status.error.hasSuffix("unhealthy container") { return .unhealthy }
        switch task.state {
        case .complete: return .done
        case .shutdown, .remove: return .stopped
        case .orphaned: return .lost
        case .rejected: return .notStarted
        default: break
        }
        // A container that was made and never ran tells so by its start.
        if let remains, remains.start == nil { return .notStarted }
        return exitCode == nil ? .notStarted : .exit
    }

    /// How long it ran; an engine's own times before those that a manager saw.
    var lifetime: Duration? {
        if let known = remains?.lifetime { return known }
        guard task.isDead, cause != .notStarted, let start = task.milestones.running,
            let end = task.milestones.ended
        else { return nil }
        return max(.zero, end - start)
    }

    // MARK: - The place that it was in

    private var place: [SwarmTask] {
        cluster.store.tasks(of: task.serviceID, shownIn: cluster.store.shownPlace(of: task))
    }

    /// What Swarm remembers of those before it that failed, the newest kind first.
    var earlier: [EarlierEnds] {
        var ends: [EarlierEnds] = []
        for task in place.prefix(while: { $0.id != task.id }).reversed() where task.hasFailed {
            let reason = task.status.error.isEmpty ? task.state.word : task.status.error
            if let index = ends.firstIndex(where: { $0.reason == reason }) {
                ends[index].count += 1
            } else {
                ends.append(EarlierEnds(reason: reason, count: 1))
            }
        }
        return ends
    }

    /// What came in its place.
    var successor: SwarmTask? {
        guard let last = place.last, last.id != task.id else { return nil }
        return last
    }

    /// What the restart policy makes of its end.
    var restart: LocalizedText {
        if let restartEnd { return restartEnd }
        let policy = task.spec.value.restart ?? RestartPolicy()
        let delay = Age.tenths(policy.delay ?? .seconds(5))
        let words: LocalizedText =
            switch policy.condition {
            case .none: "none: nothing takes its place"
            case .onFailure: "on-failure: replaced after \(delay) s if it failed"
            case .any: "any: replaced after \(delay) s, however it ended"
            }
        guard policy.maxAttempts > 0, policy.condition != .none else { return words }
        var limit: LocalizedText = "\(words); \(policy.maxAttempts) attempts at most"
        if let window = policy.window, window > .zero {
            limit = "\(limit), counted within \(Age.tenths(window)) s"
        }
        if policy.neverAddsUp { return "\(limit), \(RestartPolicy.neverAddsUpWords)" }
        return task.jobIteration == nil
            ? limit : "\(limit); then the job fills its place when another task of it ends"
    }

    /// That its restart policy has nothing left to ask for; `nil` while it has.
    var restartEnd: LocalizedText? {
        guard successor == nil, let end = RestartEnd(task) else { return nil }
        return end != .complete && JobEnds.fillsAnew(task, in: cluster.store)
            ? JobEnds.fillsAnewWords : end.words
    }
}

extension SwarmTask {
    /// Whether it ended, or never came up, though it was not told to.
    var hasFailed: Bool { [.failed, .rejected, .orphaned].contains(state) }
}

// MARK: - In words

extension DeathReport {
    private var name: SafeText { cluster.placeName(of: task) }
    private var nodeName: SafeText { task.nodeID.map { cluster.nodeName($0) } ?? "" }
    private var memoryLimit: Int64 {
        remains.map(\.memoryLimit) ?? task.spec.value.resources.limits.memoryBytes
    }

    /// What happened, in a sentence.
    var headline: LocalizedText {
        let time = lifetime.map { Self.text($0) }
        switch cause {
        case .alive: return "\(name) has not come up yet"
        case .done: return "\(name) has done its work and ended well"
        case .stopped: return "\(name) was stopped by the swarm: it was not wanted any more"
        case .lost: return "\(name) was lost with its node \(nodeName)"
        case .notStarted: return "\(name) never started"
        case .killedForMemory:
            return memoryLimit > 0
                ? "\(name) was killed: it wanted more than its \(Amount.bytes(memoryLimit)) of memory"
                : "\(name) was killed: its node had no memory left"
        case .unhealthy: return "\(name) was stopped: its health check failed"
        case .exit:
            let code = exitCode ?? 0
            guard let time else { return "\(name) died with exit code \(code)" }
            return "\(name) died after \(time) with exit code \(code)"
        }
    }

    var severity: StyleRole {
        switch cause {
        case .done, .stopped: .dim
        case .alive: .warn
        case .killedForMemory, .unhealthy, .notStarted, .lost, .exit: .bad
        }
    }

    /// What could be done about it; empty where nothing need be.
    var help: LocalizedText {
        let service = task.serviceName
        switch cause {
        case .done, .stopped: return ""
        case .alive: return "Swarm waits for its health check to succeed"
        case .lost:
            return
                "another one takes its place on a node that is left; :node shows what became of it"
        case .killedForMemory:
            let more = Amount.bytes(min(max(memoryLimit, 32 << 20), Int64.max / 2) * 2)
            return memoryLimit > 0
                ? "docker service update --limit-memory \(more) \(service), or let it take less"
                : "limits keep tasks from taking all: docker service update --limit-memory \(more) \(service)"
        case .unhealthy:
            return
                "its check's words are below; one that starts slowly needs time: docker service update --health-start-period 60s \(service)"
        case .notStarted: return startHelp(service)
        case .exit: return exitHelp(service)
        }
    }

    private func startHelp(_ service: String) -> LocalizedText {
        let error = task.status.error + (remains?.error ?? "")
        if error.contains("No such image") {
            return
                "the image is not to be had on \(nodeName): see its name, and docker service update --with-registry-auth \(service)"
        }
        if error.contains("bind source path does not exist") {
            return "make that folder on \(nodeName), or use a volume"
        }
        if error.contains("executable file not found") || error.contains("no such file") {
            return "its command is not in the image: see --entrypoint and --args"
        }
        return "the error says what is in the way on \(nodeName)"
    }

    private func exitHelp(_ service: String) -> LocalizedText {
        switch exitCode {
        case 126, 127: "see the command that it is started with: --entrypoint and --args"
        case 137:
            "docker kill does this, and a kernel without memory: dmesg on \(nodeName) would say so"
        case 132: "the image may be made for another processor"
        case 255: "see whether \(nodeName) was started anew at that time"
        default: "its last lines mostly say why"
        }
    }

    /// `3.2 s`, `12m`.
    static func text(_ time: Duration) -> String {
        time < .seconds(60) ? "\(Age.tenths(time)) s" : Age.text(time)
    }
}
