import Basics
import Cells
import Reports
import SwarmModel

extension RowReader {
    func cell(_ column: ColumnID, of network: Network) -> CellText {
        switch column {
        case .name: CellText(network.name)
        case .driver: CellText(network.spec.driverName)
        case .scope: CellText(network.spec.isNodeLocal ? "local" : "swarm", .dim)
        case .subnet: CellText(network.subnets.map(\.subnet).joined(separator: ", "))
        case .options: CellText(Self.options(of: network), .dim)
        case .users: users(of: .network(network.id))
        case .status: needs(of: .network(network.id))
        case .stack: CellText(network.stack ?? "", .dim)
        case .id: CellText(network.id.short, .dim)
        case .age: age(since: network.meta.createdAt)
        default: .empty
        }
    }

    static func options(of network: Network) -> String {
        var texts: [String] = []
        if network.spec.ingress { texts.append("ingress") }
        if network.spec.attachable { texts.append("attachable") }
        if network.spec.isInternal { texts.append("internal") }
        if network.spec.ipv6 { texts.append("ipv6") }
        return texts.joined(separator: " ")
    }
}

extension TableKind {
    static let networkColumns = [
        Column(.name, "NAME", rank: 0),
        Column(.driver, "DRIVER", rank: 1),
        Column(.scope, "SCOPE", rank: 5),
        Column(.subnet, "SUBNET", rank: 2),
        Column(.options, "OPTIONS", rank: 3, isFlexible: true),
        Column(.users, "SERVICES", alignment: .trailing, rank: 1),
        needs,
        Column(.stack, "STACK", maximum: 20, rank: 4),
        id,
        age,
    ]
}
