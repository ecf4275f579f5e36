import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Converts objects to cells, sort keys and text for filtering.
struct RowReader {
    let cluster: ClusterState
    let rollouts: RolloutTrackers
    let now: Moment
    /// The network whose addresses are shown, or `nil` to show all addresses of a task.
    var network: NetworkID?
    /// The latest resource usage of the containers.
    var usage = UsageHistory()
    /// Whether counts include the tasks on nodes that are down, as in docker and in JSON output.
    var countsLostTasks = false
    /// The slots whose rows show their failures, or `nil` to show only each task's own fields.
    var failingSlots: FailingSlots?
    /// The causes that the findings know, by service.
    var causes: [ServiceID: LocalizedText] = [:]

    /// Returns a copy that shows only the network's addresses if the table lists a network's tasks.
    func reading(_ kind: TableKind) -> RowReader {
        var reader = self
        if case .tasks(.network(let id)) = kind { reader.network = id }
        return reader
    }

    func cell(_ column: ColumnID, of subject: RowSubject, isHistory: Bool = false) -> CellText {
        if column.isUsage { return subject.user.map { usageCell(column, of: $0) } ?? .empty }
        return switch subject {
        case .node(let node): cell(column, of: node)
        case .service(let service): cell(column, of: service)
        case .task(let task): cell(column, of: task, isHistory: isHistory)
        case .stack(let stack): cell(column, of: stack)
        case .network(let network): cell(column, of: network)
        case .config(let config): dataCell(column, of: config)
        case .secret(let secret): dataCell(column, of: secret)
        case .volume(let volume): cell(column, of: volume)
        case .image(let image): cell(column, of: image)
        case .container(let container): cell(column, of: container)
        }
    }

    func sortKey(_ column: ColumnID, of subject: RowSubject) -> SortKey {
        if column.isUsage { return subject.user.map { usageKey(column, of: $0) } ?? .text("") }
        return switch subject {
        case .node(let node): sortKey(column, of: node)
        case .service(let service): sortKey(column, of: service)
        case .task(let task): sortKey(column, of: task)
        case .stack(let stack): sortKey(column, of: stack)
        case .image(let image): sortKey(column, of: image)
        case .container(let container): sortKey(column, of: container)
        case .network, .config, .secret, .volume: sortKeyOfOther(column, of: subject)
        }
    }

    /// Returns the text that a filter searches: every cell of the wide table except ages.
    func texts(of subject: RowSubject, columns: [Column]) -> [(column: ColumnID, text: String)] {
        columns.filter { !$0.isAge }.map { ($0.id, cell($0.id, of: subject).text.string) }
    }

    /// Returns the labels that `-l` matches.
    ///
    /// A task uses the labels of its service.
    func labels(of subject: RowSubject) -> [String: String] {
        switch subject {
        case .node(let node): node.spec.labels
        case .service(let service): service.spec.labels
        case .task(let task): cluster.store.service(task.serviceID)?.spec.labels ?? [:]
        case .stack(let stack): [StackLabel.namespace: stack.name]
        case .network(let network): network.spec.labels
        case .config(let config): config.spec.labels
        case .secret(let secret): secret.spec.labels
        case .volume(let volume): volume.labels
        case .image, .container: [:]
        }
    }

    /// Returns the time from which the object's displayed age is measured.
    func shownMoment(of subject: RowSubject) -> Moment? {
        switch subject {
        case .node(let node): node.meta.createdAt
        case .service(let service): service.meta.createdAt
        case .task(let task): task.status.timestamp
        case .stack, .image: nil
        case .container(let container): container.since
        case .network(let network): network.meta.createdAt
        case .config(let config): config.meta.createdAt
        case .secret(let secret): secret.meta.createdAt
        case .volume(let volume): volume.createdAt
        }
    }

    /// Returns the color of a task count.
    static func role(running: Int, isMissing: Bool) -> StyleRole {
        guard isMissing else { return .text }
        return running == 0 ? .bad : .warn
    }

    func age(since moment: Moment) -> CellText { CellText(Age.text(now - moment), .dim) }

    static func labels(_ labels: [String: String]) -> CellText {
        let shown = labels.withoutInternalLabels.filter { !$0.key.hasPrefix("com.docker.stack.") }
        let texts = shown.keys.sorted().map { key in
            shown[key].map { $0.isEmpty ? key : MaskedText(entry: "\(key)=\($0)").string } ?? key
        }
        return CellText(texts.joined(separator: " "), .dim)
    }

    func isFaulty(_ subject: RowSubject) -> Bool {
        switch subject {
        case .node(let node):
            node.status.state != .ready || node.manager?.reachability == .unreachable
        case .service(let service): diagnosis(of: service).hasProblem
        case .task(let task): TaskAppearance.isFaulty(task)
        case .stack(let stack):
            stack.members.services.compactMap { cluster.store.service($0) }
                .contains { isFaulty(.service($0)) }
        case .image(let image): image.services.contains { isFaulty(.service($0)) }
        case .container(let container): StandaloneAppearance(container).isFaulty
        case .network, .config, .secret, .volume: false
        }
    }
}
