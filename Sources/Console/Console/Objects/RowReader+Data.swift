import Basics
import Cells
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel

/// The properties that tables show for both configs and secrets.
protocol NamedData {
    var reference: ObjectReference { get }
    var name: String { get }
    var meta: ObjectMeta { get }
    var labels: [String: String] { get }
    var stack: String? { get }
    var isInternal: Bool { get }
    /// The size in bytes, or `nil` if it is unknown.
    var size: Int? { get }
}

extension Config: NamedData {
    var reference: ObjectReference { .config(id) }
    var labels: [String: String] { spec.labels }
    var size: Int? { spec.data.count }
}

extension Secret: NamedData {
    var reference: ObjectReference { .secret(id) }
    var labels: [String: String] { spec.labels }
    var size: Int? { spec.data.size }
}

extension RowReader {
    func dataCell(_ column: ColumnID, of data: some NamedData) -> CellText {
        switch column {
        case .name: CellText(data.name, data.isInternal ? .dim : .text)
        case .size: CellText(data.size.map { Amount.bytes(Int64($0)) } ?? "?")
        case .users: users(of: data.reference)
        case .status: needs(of: data.reference)
        case .stack: CellText(data.stack ?? "", .dim)
        case .labels: Self.labels(data.labels)
        case .id: CellText(data.reference.shortID, .dim)
        case .age: age(since: data.meta.createdAt)
        default: .empty
        }
    }

    func cell(_ column: ColumnID, of volume: Volume) -> CellText {
        switch column {
        case .name: CellText(volume.name, volume.isNamedByUser ? .text : .dim)
        case .node: CellText(cluster.nodeName(volume.node))
        case .driver: CellText(volume.driver, .dim)
        case .status:
            cluster.copy(volume).map { CellText($0.text.safe, $0 == .inUse ? .text : .warn) }
                ?? .empty
        case .size: size(of: volume).map { CellText(Amount.bytes($0)) } ?? .empty
        case .users where cluster.copy(volume) == .outdated: CellText("0", .dim)
        case .users: users(of: .volume(name: volume.name, node: volume.node))
        case .labels: Self.labels(volume.labels)
        case .age: age(since: volume.createdAt)
        default: .empty
        }
    }

    private func size(of volume: Volume) -> Int64? {
        cluster.held.nodes[volume.node]?.volumes.first { $0.name == volume.name }?.size
    }

    func users(of reference: ObjectReference) -> CellText {
        let count = cluster.usage.users(of: reference).count
        return CellText("\(count)", count == 0 ? .dim : .text)
    }

    func needs(of reference: ObjectReference) -> CellText {
        let needs = ObjectNeeds(of: reference, in: cluster)
        return needs.brief.map { CellText($0.safe, needs.services.isEmpty ? .dim : .text) }
            ?? .empty
    }

    func sortKeyOfOther(_ column: ColumnID, of subject: RowSubject) -> SortKey {
        switch (column, subject) {
        case (.age, _): return .number(shownMoment(of: subject)?.nanoseconds ?? 0)
        case (.size, .volume(let volume)): return .number(size(of: volume) ?? 0)
        case (.size, .config(let config)): return .number(Int64(config.size ?? 0))
        case (.size, .secret(let secret)): return .number(Int64(secret.size ?? 0))
        default: return .text(cell(column, of: subject).text.string)
        }
    }
}

extension TableKind {
    static let needs = Column(.status, "STATUS", rank: 1, usualValue: "")

    static let dataColumns = [
        Column(.name, "NAME", rank: 0),
        Column(.size, "SIZE", alignment: .trailing, rank: 2),
        Column(.users, "SERVICES", alignment: .trailing, rank: 1),
        needs,
        Column(.stack, "STACK", maximum: 20, rank: 3),
        labels,
        id,
        age,
    ]

    static func volumeColumns(_ scope: VolumeScope) -> [Column] {
        var columns = [
            Column(.name, "NAME", rank: 0),
            Column(.node, "NODE", maximum: 24, rank: 0),
            Column(.status, "STATUS", rank: 0),
            Column(.size, "SIZE", alignment: .trailing, rank: 1),
            Column(.driver, "DRIVER", rank: 3),
            Column(.users, "SERVICES", alignment: .trailing, rank: 1),
            labels,
            age,
        ]
        if case .node = scope { columns.removeAll { $0.id == .node } }
        return columns
    }
}

extension Volume {
    /// An engine names an anonymous volume with 64 hexadecimal digits, and older ones add no label.
    var isNamedByUser: Bool {
        let isAnonymous = name.count == 64 && name.allSatisfy(\.isHexDigit)
        return !isAnonymous && VolumeTransfer.volume(stagedAs: name) == nil
    }
}
