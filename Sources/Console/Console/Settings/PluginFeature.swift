import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// The plugins that have run in the background, with their output.
struct PluginFeature: ConsoleFeature {
    fileprivate(set) var runs: [OperationID: PluginRun] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.pluginOutput(let id, let lines, let status)):
            model.handle(plugin: id, lines, status: status)
        default: break
        }
        return []
    }
}

extension ConsoleModel {
    /// Runs a plugin on the selected object.
    mutating func run(_ plugin: Plugin) -> [ConsoleEffect] {
        guard let selection, let cluster else { return [] }
        if isCopy {
            toast("plugins do not run in a copy, because they could reach the real swarm", .warning)
            return []
        }
        let call = PluginCall(
            name: plugin.name,
            command: plugin.command,
            takesTerminal: plugin.takesTerminal,
            fields: cluster.pluginFields(of: selection)
        )
        let id = operations.takeID()
        if !plugin.takesTerminal {
            let title = plugin.title.safe + " · " + cluster.name(of: selection)
            plugins.runs[id] = PluginRun(title: title)
            _ = openText(.plugin(id))
        }
        return [.runPlugin(call, id)]
    }

    fileprivate mutating func handle(plugin id: OperationID, _ lines: [SafeText], status: Int32?) {
        guard var run = plugins.runs[id] else {
            if let status, status != 0 { toast("the command exited with code \(status)", .warning) }
            return
        }
        run.add(lines)
        run.status = status ?? run.status
        plugins.runs[id] = run
        refreshText()
        guard let status, shownPluginRun?.id != id else { return }
        // The plugin's page is no longer visible, so report the result in a toast.
        if status == 0 || run.isStopped {
            toast("\(run.title) finished", .information)
        } else {
            toast("\(run.title) failed with exit code \(status)", .warning)
        }
    }

    /// The plugin run whose output is on screen.
    var shownPluginRun: (id: OperationID, run: PluginRun)? {
        guard case .text(let page) = pages.top.body, case .plugin(let id) = page.content,
            let run = plugins.runs[id]
        else { return nil }
        return (id, run)
    }

    /// Stops the plugin whose output is on screen.
    mutating func stopPlugin() -> [ConsoleEffect] {
        guard let (id, run) = shownPluginRun, run.status == nil else { return [] }
        plugins.runs[id]?.isStopped = true
        refreshText()
        return [.stopPlugin(id)]
    }
}
