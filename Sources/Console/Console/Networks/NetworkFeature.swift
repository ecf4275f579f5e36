import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The latest response from the embedded DNS server, and whether a new query is in progress.
struct Lookup: Sendable {
    var answer: Result<NameAnswer, EngineError>?
    var isAsked = false
}

/// A batch of requests and its result.
struct RequestRun: Sendable {
    let target: RequestTarget
    let count: Int
    var report: RequestReport?
    var error: EngineError?
}

/// The DNS lookups and test requests that the user has run.
struct NetworkFeature: ConsoleFeature {
    fileprivate(set) var lookups: [NameQuery: Lookup] = [:]
    fileprivate(set) var requestRuns: [OperationID: RequestRun] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nameAnswer(let query, let answer)): model.handle(query, answer)
        default: break
        }
        return []
    }
}

extension ConsoleModel {
    private static let runsLimit = 50

    // MARK: - DNS lookups

    mutating func openLookup(_ query: NameQuery) -> [ConsoleEffect] {
        networks.lookups = networks.lookups.filter { $0.key == query }
        return openText(.lookup(query)) + askAgain()
    }

    /// Repeats the lookup on the visible page, unless a query is in progress.
    mutating func askAgain() -> [ConsoleEffect] {
        guard case .text(let page) = pages.top.body, case .lookup(let query) = page.content,
            networks.lookups[query]?.isAsked != true
        else { return [] }
        networks.lookups[query, default: Lookup()].isAsked = true
        return [.resolve(query)]
    }

    fileprivate mutating func handle(_ query: NameQuery, _ answer: Result<NameAnswer, EngineError>)
    {
        networks.lookups[query] = Lookup(answer: answer)
        refreshText()
    }

    // MARK: - Requests

    mutating func openRequests(
        _ target: RequestTarget,
        count: Int,
        origin: SafeText
    ) -> [ConsoleEffect] {
        let effects = startRequests(target, count: count, origin: origin)
        return openText(.requests(effects.id)) + effects.effects
    }

    /// Resends the requests on the visible page.
    mutating func repeatRequests() -> [ConsoleEffect] {
        guard case .text(var page) = pages.top.body, case .requests(let id) = page.content,
            let run = networks.requestRuns[id]
        else { return [] }
        let next = startRequests(run.target, count: run.count, origin: origin)
        page.content = .requests(next.id)
        pages.top.body = .text(page)
        refreshText()
        return next.effects
    }

    private mutating func startRequests(
        _ target: RequestTarget,
        count: Int,
        origin: SafeText
    ) -> (id: OperationID, effects: [ConsoleEffect]) {
        let id = operations.takeID()
        let message = cluster?.text(of: target).string ?? ""
        operations.add(
            Operation(
                id: id,
                at: now,
                title: localized("Send \(Amount.count(count, "request")) to \(message)").safe,
                origin: origin,
                subject: "",
                docker: docker(for: target, message: message).safe
            )
        )
        networks.requestRuns[id] = RequestRun(target: target, count: count)
        if networks.requestRuns.count > Self.runsLimit, let oldest = networks.requestRuns.keys.min()
        {
            networks.requestRuns[oldest] = nil
        }
        return (id, admitted(.request(target, count: count)).map { .perform($0, id) })
    }

    private func docker(for target: RequestTarget, message: String) -> QuotedCommand {
        switch target {
        case .published: return "curl \("http://" + message + "/")"
        case .name(let name, let port, let task):
            let container = cluster?.store.task(task)?.status.container?.id.short ?? "CONTAINER"
            let tail = port.map { ":\($0)" } ?? ""
            return "docker container exec \(container) curl \("http://" + name + tail + "/")"
        }
    }

    /// Stores the result of a batch of requests, and returns whether the operation was such a
    /// batch.
    mutating func record(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        guard networks.requestRuns[id] != nil else { return false }
        switch result {
        case .success(let outcome): networks.requestRuns[id]?.report = outcome.requests
        case .failure(let error): networks.requestRuns[id]?.error = error
        }
        return true
    }

    // MARK: - Networks

    mutating func openTasksOfNetwork() -> [ConsoleEffect] {
        guard case .network(let id)? = selection else { return [] }
        return openTable(.tasks(.network(id)))
    }

    /// Opens the prompt with `lookup` entered.
    ///
    /// The query is sent from the selected task.
    mutating func openLookupPrompt() -> [ConsoleEffect] {
        openPrompt(.command, text: "lookup ")
        return []
    }

    mutating func openRequestPrompt() -> [ConsoleEffect] {
        let node =
            situation.node.flatMap { cluster?.store.argument(for: $0.id) }.map { $0 + ":" } ?? ""
        openPrompt(.command, text: "request " + node)
        return []
    }
}

extension ClusterState {
    /// Formats a request target, such as `node2:8010` or `web:80 from shop_api.1`.
    func text(of target: RequestTarget) -> SafeText {
        switch target {
        case .published(let node, let port): return nodeName(node) + ":\(port)".safe
        case .name(let name, let port, let task):
            let tail = port.map { ":\($0)" } ?? ""
            return (name + tail + " from ").safe + self.name(of: .task(task))
        }
    }
}
