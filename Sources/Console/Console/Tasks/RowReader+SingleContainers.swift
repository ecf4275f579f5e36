import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel

/// The symbol and style of a standalone container.
struct StandaloneAppearance {
    let symbol: SafeText
    let role: StyleRole
    let isAlive: Bool
    let isFaulty: Bool

    init(_ container: StandaloneContainerInfo) {
        isAlive = ["running", "paused", "restarting"].contains(container.state)
        let hasFailed = container.state == "exited" && container.exitCode != 0
        isFaulty = hasFailed || container.health == "unhealthy" || container.state == "restarting"
        (symbol, role) =
            switch container.state {
            case "running": container.health == "unhealthy" ? ("●", .bad) : ("●", .ok)
            case "paused": ("◌", .warn)
            case "restarting": ("◐", .warn)
            case "created": ("○", .off)
            default: hasFailed ? ("✗", .bad) : ("-", .off)
            }
    }
}

extension RowReader {
    /// Returns a cell for a standalone container in a node's task list.
    ///
    /// The error column identifies it as standalone.
    func cell(_ column: ColumnID, of container: StandaloneContainerInfo) -> CellText {
        let look = StandaloneAppearance(container)
        return switch column {
        case .name: CellText(container.name)
        case .state: CellText(look.symbol + " " + container.state.safe, look.role)
        case .since: container.since.map { age(since: $0) } ?? .empty
        case .node: CellText(cluster.nodeName(container.node))
        case .image: CellText(Self.shortImage(container.image), .dim)
        case .address: CellText(container.addresses.joined(separator: ", "), .accent)
        case .ports: CellText(container.ports.joined(separator: ", "), .dim)
        case .error: CellText(Self.mark(of: container), look.isFaulty ? .warn : .dim)
        case .id: CellText(container.id.short, .dim)
        case .age: age(since: container.createdAt)
        default: .empty
        }
    }

    private static func mark(of container: StandaloneContainerInfo) -> String {
        container.state == "exited" && container.exitCode != 0
            ? localized("standalone container, exit code \(container.exitCode)")
            : localized("standalone container")
    }

    func sortKey(_ column: ColumnID, of container: StandaloneContainerInfo) -> SortKey {
        switch column {
        case .since: .number((container.since ?? container.createdAt).nanoseconds)
        case .age: .number(container.createdAt.nanoseconds)
        default: .text(cell(column, of: container).text.string)
        }
    }
}

extension Describer {
    func lines(_ container: StandaloneContainerInfo) -> [Line] {
        var text = Description()
        text.section("Container")
        text.field("Name", container.name)
        let look = StandaloneAppearance(container)
        let hasEnded = container.state == "exited"
        let state = container.state + (hasEnded ? " (\(container.exitCode))" : "")
        let health = container.health.isEmpty ? "" : ", " + container.health
        text.field("Status", look.symbol.string + " " + state + health, look.role)
        text.field("", "standalone container, started with docker run on this node")
        text.field("Node", cluster.nodeName(container.node).string)
        text.field("Image", container.image)
        text.field("Command", MaskedText(container.command.joined(separator: " ")).string)
        text.list("Addresses", container.addresses)
        text.list("Ports", container.ports)
        text.section("Metadata")
        text.field("ID", container.id.description)
        text.field("Created", date(container.createdAt))
        return text.lines
    }
}
