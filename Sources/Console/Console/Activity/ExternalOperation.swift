package import Basics
import Localization
import Operations
import Reports

/// An operation that was requested outside the console, such as by the demo.
package struct ExternalOperation: Hashable, Codable, Sendable {
    package enum Action: Hashable, Codable, Sendable {
        case beginSwarm(nodes: Int)
        case labelNode(String, label: String)
        case deployStack(String, files: [String])
    }

    package let action: Action
    /// The name of the client that made the request.
    package let asker: String
    package let at: WallTime
    package let finishedAt: WallTime
    /// The error message, or `nil` if the operation succeeded.
    package let refusal: String?

    /// Keeps the field names that saved data already uses.
    private enum CodingKeys: String, CodingKey {
        case action = "deed"
        case asker, at, finishedAt, refusal
    }

    package init(
        _ action: Action,
        by client: String,
        at: WallTime,
        finishedAt: WallTime,
        rejection: String? = nil
    ) {
        self.action = action
        self.asker = client
        self.at = at
        self.finishedAt = finishedAt
        self.refusal = rejection
    }
}

extension ExternalOperation.Action {
    fileprivate var title: LocalizedText {
        switch self {
        case .beginSwarm(let nodes):
            "Create a swarm of \(LocalizedText(counting: nodes, "node", "nodes"))"
        case .labelNode(let node, _): "Labels of node \(node)"
        case .deployStack(let name, _): "Deploy stack \(name)"
        }
    }

    fileprivate var subject: String {
        switch self {
        case .beginSwarm: ""
        case .labelNode(let node, _): "node \(node)"
        case .deployStack(let name, _): "stack \(name)"
        }
    }

    fileprivate var docker: QuotedCommand {
        switch self {
        case .beginSwarm: "docker swarm init; docker swarm join --token TOKEN ADDRESS:2377"
        case .labelNode(let node, let label): "docker node update --label-add \(label) \(node)"
        case .deployStack(let name, let files):
            .joining(["docker stack deploy"] + files.map { "-c \($0)" } + ["\(name)"])
        }
    }
}

extension ConsoleModel {
    /// Adds an external operation to the operation log.
    mutating func handle(_ foreign: ExternalOperation) {
        let id = operations.takeID()
        let isDeployment = if case .deployStack = foreign.action { true } else { false }
        operations.add(
            Operation(
                id: id,
                at: foreign.at,
                title: foreign.action.title.safe,
                origin: foreign.asker.safe,
                subject: foreign.action.subject.safe,
                docker: foreign.action.docker.safe,
                isAsynchronous: isDeployment,
                isExternal: true
            )
        )
        let state: Operation.State = foreign.refusal.map { .failed($0.safe) } ?? .done("")
        _ = operations.finish(id, state, at: foreign.finishedAt)
        refreshText()
    }
}
