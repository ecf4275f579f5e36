import Basics
import ClusterSession
import Reports
import SwarmModel

/// Reads the logs of the failed tasks and the proxies that the screen explains, one at a time.
struct CrashFeature: ConsoleFeature {
    private struct Read {
        let stream: LogStreamID
        let task: SwarmTask
        let deadline: WallTime
        let isProxy: Bool
        var lines: [LogLine] = []
    }

    private var read: Read?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.logLines(let stream, let lines, let ended))
        where stream == model.crashes.read?.stream:
            model.crashes.read?.lines += lines
            return ended ? finish(in: &model) : []
        case .sync:
            guard let read = model.crashes.read else { return start(in: &model) }
            return model.now >= read.deadline ? finish(in: &model) + start(in: &model) : []
        default: return []
        }
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.crashes.read?.deadline }

    private static func start(in model: inout ConsoleModel) -> [ConsoleEffect] {
        let screens: [ScreenKind] = [
            .checks, .why, .tasks, .updates, .services, .dashboardServices,
        ]
        guard screens.contains(model.surface), model.history.past == nil, model.replay == nil
        else { return [] }
        let failed = model.cluster?.unreadCrashes(of: model.findings.all, at: model.now).first
        guard let task = failed ?? unreadProxy(in: model) else { return [] }
        let (stream, isProxy) = (model.takeStreamID(), failed == nil)
        let deadline = model.now + Crash.timeout
        model.crashes.read = Read(stream: stream, task: task, deadline: deadline, isProxy: isProxy)
        return [.openLogs(isProxy ? ProxyLog.request(for: task) : Crash.request(for: task), stream)]
    }

    private static func unreadProxy(in model: ConsoleModel) -> SwarmTask? {
        guard case .text(let page) = model.pages.top.body, case .why(.next(let id)) = page.content
        else { return nil }
        return model.cluster?.unreadProxies(of: id, at: model.now).first
    }

    private static func finish(in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard let read = model.crashes.read else { return [] }
        model.crashes.read = nil
        if read.isProxy {
            let log = ProxyLog(of: read.task, log: read.lines, at: model.now)
            model.cluster?.proxyLogs[read.task.serviceID] = log
            model.refreshText()
        } else {
            let crash = Crash(of: read.task, log: read.lines.map(\.text), at: model.now)
            model.cluster?.crashes[read.task.serviceID] = crash
        }
        return [.closeLogs(read.stream)]
    }
}
