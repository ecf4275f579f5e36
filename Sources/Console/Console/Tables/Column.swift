import Basics
import Cells
import Localization
import Reports

/// Identifies a column across all tables that have it.
enum ColumnID: String, Hashable, Sendable, CaseIterable {
    case name, status, availability, manager, tasks, cpus, memory, engine, address, labels
    case mode, replicas, image, ports, stack, age, id, version
    case state, since, desired, node, service, error
    case services, networks, configs, secrets
    case driver, scope, subnet, options, size, users
    case zone, standing, reachability, term, commit, applied, log
    /// The ``NoteColumn`` of a table.
    case note
    case cpuUsed = "cpu-used"
    case memoryUsed = "mem-used"
    case traffic = "net"
    case disk = "io"
    /// The free space of a node's disk.
    case free
}

/// The title and layout of a column.
struct Column: Sendable {
    let id: ColumnID
    let title: SafeText
    var alignment = TextAlignment.leading
    /// The maximum width.
    ///
    /// Wider cells are truncated.
    var maximum = 40
    /// Narrow screens drop the columns with the highest rank first.
    ///
    /// Rank 0 is never dropped.
    var rank = 1
    /// Whether the column takes the remaining width.
    var isFlexible = false
    /// Whether the column is shown only in wide mode.
    var isWide = false
    /// Whether the column changes constantly, as ages and resource usage do.
    ///
    /// Changes in such a column are not highlighted, and filters ignore it.
    var isAge = false

    /// A value that needs no attention.
    ///
    /// The column is optional while all visible cells have this value.
    var usualValue: SafeText?
    /// The heading, if it differs from the title that configurations and exports use.
    var label: SafeText?

    var heading: SafeText { (label ?? title).localized }
    var leastFlexibleWidth: Int { heading.width + 6 }

    init(
        _ id: ColumnID,
        _ title: SafeText,
        alignment: TextAlignment = .leading,
        maximum: Int = 40,
        rank: Int = 1,
        isFlexible: Bool = false,
        isWide: Bool = false,
        isAge: Bool = false,
        usualValue: SafeText? = nil,
        label: SafeText? = nil
    ) {
        self.id = id
        self.title = title
        self.alignment = alignment
        self.maximum = maximum
        self.rank = rank
        self.isFlexible = isFlexible
        self.isWide = isWide
        self.isAge = isAge
        self.usualValue = usualValue
        self.label = label
    }
}

/// A sort column and direction.
struct SortOrder: Hashable, Sendable {
    var column: ColumnID
    var isAscending: Bool

    /// Whether `one` sorts before `other`.
    ///
    /// Empty cells sort last in both directions.
    func puts(_ one: SortKey, before other: SortKey) -> Bool {
        if one.isEmpty || other.isEmpty { return !one.isEmpty }
        return isAscending ? SortKey.isLess(one, other) : SortKey.isLess(other, one)
    }
}

extension TableKind {
    /// All columns, in order.
    ///
    /// The first one is never dropped.
    var columns: [Column] {
        switch self {
        case .nodes: Self.nodeColumns
        case .managers: Self.managerColumns
        case .services: Self.serviceColumns
        case .tasks(let scope): Self.taskColumns(scope)
        case .stacks: Self.stackColumns
        case .networks: Self.networkColumns
        case .configs, .secrets: Self.dataColumns
        case .volumes(let scope): Self.volumeColumns(scope)
        case .images: Self.imageColumns
        }
    }

    static let age = Column(.age, "AGE", alignment: .trailing, rank: 4, isAge: true)
    static let id = Column(.id, "ID", rank: 9, isWide: true)
    static let labels = Column(.labels, "LABELS", rank: 8, isFlexible: true)
}
