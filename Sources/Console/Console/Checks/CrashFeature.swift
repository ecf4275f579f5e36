import Basics
import ClusterSession
import Reports
import SwarmModel

/// Reads the logs of the failed tasks that the screen explains, one at a time.
struct CrashFeature: ConsoleFeature {
    private struct Read {
        let stream: LogStreamID
        let task: SwarmTask
        let deadline: WallTime
        var lines: [String] = []
    }

    private var read: Read?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.logLines(let stream, let lines, let ended))
        where stream == model.crashes.read?.stream:
            model.crashes.read?.lines += lines.map(\.text)
            return ended ? finish(in: &model) : []
        case .sync:
            guard let read = model.crashes.read else { return start(in: &model) }
            return model.now >= read.deadline ? finish(in: &model) + start(in: &model) : []
        default: return []
        }
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.crashes.read?.deadline }

    private static func start(in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard [.checks, .why, .tasks, .updates].contains(model.surface), model.history.past == nil,
            model.replay == nil,
            let task = model.cluster?.unreadCrashes(of: model.findings.all, at: model.now).first
        else { return [] }
        let stream = model.takeStreamID()
        model.crashes.read = Read(stream: stream, task: task, deadline: model.now + Crash.timeout)
        return [.openLogs(Crash.request(for: task), stream)]
    }

    private static func finish(in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard let read = model.crashes.read else { return [] }
        model.crashes.read = nil
        let crash = Crash(of: read.task, log: read.lines, at: model.now)
        model.cluster?.crashes[read.task.serviceID] = crash
        return [.closeLogs(read.stream)]
    }
}
