import Basics
import Reports
import SwarmModel
import SwarmStore

/// Matches tasks against a filter without building their cells, which would be too slow for 100,000
/// tasks.
struct TaskMatcher {
    private let filter: RowFilter
    private let cluster: ClusterState
    /// The matchers for the choices of each term.
    private var terms: [[TermMatcher]]

    init(_ filter: RowFilter, in cluster: ClusterState) {
        self.filter = filter
        self.cluster = cluster
        terms = filter.terms.map { $0.choices.map { TermMatcher($0, in: cluster) } }
    }

    /// Whether the task passes the filter, which also searches the other texts of its row.
    mutating func keeps(_ task: SwarmTask, besides texts: [String]) -> Bool {
        guard !filter.looksAtLabels else {
            let labels = cluster.store.service(task.serviceID)?.spec.labels ?? [:]
            return filter.keeps(labels: labels)
        }
        return terms.indices.allSatisfy { term in
            let isFound = terms[term].indices.contains {
                terms[term][$0].isFound(in: task, besides: texts)
            }
            return isFound != filter.terms[term].isInverse
        }
    }
}

/// Searches for one word or pattern in all columns of a task.
///
/// Results are cached for values that tasks share: the service, node, image and state.
private struct TermMatcher {
    private let search: TextSearch
    /// The names after `node:` and `task:`, which select tasks as they do in a log.
    private let nodeName: String?
    private let taskName: String?
    private let cluster: ClusterState
    private var services: [ServiceID: Bool] = [:]
    private var nodes: [NodeID: Bool] = [:]
    private var specs: [ObjectIdentifier: Bool] = [:]
    private var states: [TaskState: Bool] = [:]
    /// Whether the text could be part of an ID, which has only letters and digits.
    private let mayBeID: Bool
    /// Whether the text could be part of an address, because it contains a digit, dot or colon.
    private let mayBeAddress: Bool

    init(_ term: RowFilter.Choice, in cluster: ClusterState) {
        func value(after prefix: String) -> String? {
            term.text.hasPrefix(prefix) ? String(term.text.dropFirst(prefix.count)) : nil
        }
        let isExpression = term.isExpression
        nodeName = value(after: "node:")
        taskName = value(after: "task:")
        search = term.search
        self.cluster = cluster
        mayBeAddress = isExpression || term.text.utf8.contains { $0 <= 0x3A }
        let isPlainWord = term.text.allSatisfy { $0.isLetter || $0.isNumber }
        mayBeID = term.searchesIDs && (isExpression || isPlainWord)
    }

    mutating func isFound(in task: SwarmTask, besides texts: [String]) -> Bool {
        if let nodeName, task.nodeID.map(cluster.nodeName)?.string == nodeName { return true }
        if let taskName, LogNames(cluster: cluster).isTask(task.id, called: taskName) {
            return true
        }
        return isFound(in: task) || texts.contains(where: search.isFound)
    }

    private mutating func isFound(in task: SwarmTask) -> Bool {
        serviceMatches(task) || nodeMatches(task) || imageMatches(task)
            || stateMatches(task.state) || stateMatches(task.desiredState)
            || !task.status.error.isEmpty && search.isFound(in: task.status.error)
            || search.isFound(in: TaskAppearance(task, in: cluster).word)
            || search.isFound(in: cluster.slotName(of: task).string)
            || mayBeID && search.isFound(in: task.id.short)
            || task.status.hostPorts.contains { search.isFound(in: $0.arguments) }
            || mayBeAddress && search.isFound(in: task.addressText(on: nil))
    }

    private mutating func serviceMatches(_ task: SwarmTask) -> Bool {
        if let known = services[task.serviceID] { return known }
        let isFound = search.isFound(in: task.serviceName)
        services[task.serviceID] = isFound
        return isFound
    }

    private mutating func nodeMatches(_ task: SwarmTask) -> Bool {
        guard let node = task.nodeID else { return false }
        if let known = nodes[node] { return known }
        let isFound = search.isFound(in: cluster.nodeName(node).string)
        nodes[node] = isFound
        return isFound
    }

    private mutating func imageMatches(_ task: SwarmTask) -> Bool {
        let key = ObjectIdentifier(task.spec)
        if let known = specs[key] { return known }
        let isFound = search.isFound(in: RowReader.shortImage(task.image))
        specs[key] = isFound
        return isFound
    }

    private mutating func stateMatches(_ state: TaskState) -> Bool {
        if let known = states[state] { return known }
        let isFound = search.isFound(in: state.word)
        states[state] = isFound
        return isFound
    }
}
