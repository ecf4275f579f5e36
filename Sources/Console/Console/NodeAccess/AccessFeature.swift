import Localization
import Basics
import Cells
import NodeCalls
import Reports
import SwarmModel

/// The subject of a page that shows node connection tests or detached shells.
enum AccessTopic: Hashable, Sendable {
    case node(NodeID)
    case everyNode
    /// Detached shells and commands in containers.
    case shells
}

/// The latest results of the node connection tests.
struct AccessFeature: ConsoleFeature {
    fileprivate(set) var responses: [NodeID: AccessReport.Response] = [:]
    fileprivate(set) var activity: [NodeActivity] = []
    /// The test in progress.
    fileprivate(set) var call: NodeCallID?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(_, .access(let node, let result))):
            model.handle(reached: node, result)
        case .received(.nodes(_, .activity(let activity))):
            model.access.activity = activity
            model.refreshText()
        case .sync: return model.syncAccess()
        default: break
        }
        return []
    }
}

extension ConsoleModel {
    /// Tests the connection to one node or all nodes, and shows the results.
    mutating func testAccess(_ topic: AccessTopic) -> [ConsoleEffect] {
        let nodes = self.nodes(of: topic)
        for node in nodes { access.responses[node] = nil }
        let last = access.call
        let call = takeNodeCallID()
        access.call = call
        var effects = last.map { [ConsoleEffect.stopAsking($0)] } ?? []
        effects += openText(.access(topic))
        return effects + [.askNodes(.access(nodes), call)]
    }

    private func nodes(of topic: AccessTopic) -> [NodeID] {
        switch topic {
        case .node(let id): [id]
        case .everyNode: cluster?.nodeOrder ?? []
        case .shells: []
        }
    }

    fileprivate mutating func handle(reached node: NodeID, _ result: AccessReport.Response) {
        access.responses[node] = result
        refreshText()
    }

    /// Cancels the connection test when its page is closed.
    fileprivate mutating func syncAccess() -> [ConsoleEffect] {
        guard let call = access.call else { return [] }
        let isSeen = pages.path.contains { page in
            guard case .text(let text) = page.body, case .access = text.content else {
                return false
            }
            return true
        }
        guard !isSeen else { return [] }
        access.call = nil
        return [.stopAsking(call)]
    }

    /// Returns the lines of the page that shows node connection tests or detached shells.
    func lines(about topic: AccessTopic) -> [Line] {
        let width = layout.logArea.columns
        if topic == .shells {
            return linesOfShells().flatMap { $0.wrapped(toWidth: width, indent: 4) }
        }
        let entries = nodes(of: topic).map { node in
            let name = cluster?.nodeName(node).string ?? "\(node)"
            return AccessReport.Entry(name: name, result: access.responses[node])
        }
        return AccessReport(entries).lines(width: width) + linesOfActivity(width: width)
    }

    private func linesOfActivity(width: Int) -> [Line] {
        if access.activity.isEmpty { return [] }
        var text = Description()
        text.section("Logins and commands of this run")
        for activity in access.activity {
            var action: LocalizedText = activity.isRejected ? "rejected SSH login" : "SSH login"
            if let command = activity.command.map({ String($0.prefix(120)) }) {
                action =
                    activity.container.map { "in \($0): \(command)" } ?? "on the host: \(command)"
            }
            text.line([
                Span("  \(Age.time(activity.last, seenAt: now))  ", .dim),
                Span("\(activity.count)×  \(activity.address)  ", .accent), Span(action, .text),
            ])
        }
        return [Line()] + text.lines(width: width)
    }
}
