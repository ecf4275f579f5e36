import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

// Raw JSON views of data other than swarm objects.
extension ConsoleModel {
    /// Whether the swarm's JSON is generated from the snapshot instead of loaded from an engine.
    var writesSwarm: Bool {
        if case .simulated? = cluster?.snapshot.source { return true }
        return false
    }

    /// Returns the lines of a raw JSON page, or `nil` if the page keeps the JSON that the engine
    /// returned.
    func rawLines(of raw: RawText) -> [Line]? {
        guard let cluster else { return nil }
        let reader = RawReader(cluster: cluster)
        switch raw {
        case .swarm(let reveals):
            guard writesSwarm, let swarm = reader.swarm() else { return nil }
            return RawReader.lines(reveals ? swarm : RawReader.hidingTokens(in: swarm))
        case .event(let event): return RawReader.lines(event.json(in: cluster))
        case .events: return shownEvents.map { RawReader.line($0.json(in: cluster)) }
        case .operations: return RawReader.lines(RawReader.operations(operations.operations))
        case .aliases: return RawReader.lines(RawReader.aliases(settings.aliases))
        }
    }

    /// Shows the swarm JSON that the engine returned.
    ///
    /// Unless the user revealed them, the join tokens are shortened before the text is stored.
    mutating func handle(swarm text: String?) {
        for index in pages.path.indices {
            guard case .text(var page) = pages.path[index].body,
                case .raw(.swarm(let reveals)) = page.content
            else { continue }
            page.isLoading = false
            page.lines =
                text.map { RawReader.lines(reveals ? $0 : RawReader.hidingTokens(in: $0)) }
                ?? [Line("the cluster did not return this data", .bad)]
            pages.path[index].body = .text(page)
        }
    }

    // MARK: - Events

    /// The event under the cursor, or `nil` if no event list is focused.
    var chosenEvent: ClusterEvent? {
        let index: Int? =
            switch pages.top.body {
            case .dashboard(let dashboard): dashboard.focus == .events ? dashboard.eventIndex : nil
            case .text(let page): page.content == .events ? page.cursor : nil
            default: nil
            }
        guard let index else { return nil }
        let events = shownEvents
        return index < events.count ? events[events.count - 1 - index] : nil
    }

    mutating func openRawEvent() -> [ConsoleEffect] {
        chosenEvent.map { openText(.raw(.event($0))) } ?? []
    }

    /// Opens all events as JSON, oldest first, as `docker events` prints them.
    mutating func openRawEvents() -> [ConsoleEffect] { openText(.raw(.events)) }

    /// Opens the parent of the selected event's object: a task's service or a service's stack.
    mutating func openOwnerOfEvent() -> [ConsoleEffect] {
        guard let cluster, let subject = chosenEvent?.subject else { return [] }
        switch subject {
        case .task(let id):
            guard let service = cluster.store.task(id)?.serviceID else { return [] }
            return openTable(.services(.all), at: .service(service))
        case .service(let id):
            guard let stack = cluster.store.service(id)?.stack else { return [] }
            return openTable(.stacks, at: .stack(stack))
        default: return []
        }
    }

    mutating func openNodeOfEvent() -> [ConsoleEffect] {
        guard let node = situation.nodeOfEvent else { return [] }
        return openTable(.nodes, at: .node(node))
    }
}

extension ActionContext {
    /// The reason why the selected event's object is unavailable, or `nil` if it is available.
    var whyNoSubject: LocalizedText? {
        guard let event else { return "no event is selected" }
        guard cluster?.exists(event.subject) == true else {
            return "the \(word: ClusterState.kindWord(of: event.subject)) no longer exists"
        }
        return nil
    }

    var whyNoOwnerOfEvent: LocalizedText? {
        if let reason = whyNoSubject { return reason }
        return switch event?.subject {
        case .task: nil
        case .service(let id):
            cluster?.store.service(id)?.stack == nil
                ? "the service does not belong to a stack" : nil
        default: "a node has no parent object"
        }
    }

    var whyNoNodeOfEvent: LocalizedText? {
        if let reason = whyNoSubject { return reason }
        guard nodeOfEvent == nil else { return nil }
        if case .task? = event?.subject { return "the task is not assigned to a node yet" }
        return "a service is not tied to a single node"
    }

    /// The node of the selected event, or the node of the event's task.
    fileprivate var nodeOfEvent: NodeID? {
        switch event?.subject {
        case .task(let id): cluster?.store.task(id)?.nodeID
        case .node(let id): id
        default: nil
        }
    }
}
