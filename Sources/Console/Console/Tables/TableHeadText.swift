import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension ClusterState {
    /// Returns the summary in a table's title: a service's addresses and ports, a network's subnet,
    /// or the managers' fault tolerance.
    func headText(of kind: TableKind) -> String {
        switch kind {
        case .tasks(.service(let id)):
            guard let service = store.service(id) else { return "" }
            var texts = (service.endpoint?.virtualIPs ?? []).filter { !$0.address.isEmpty }.map {
                "\(name(of: .network($0.network))) \($0.address.prefix { $0 != "/" })"
            }
            if service.spec.endpoint?.mode == .dnsrr { texts.append("dnsrr") }
            texts += (service.endpoint?.ports ?? []).map(\.arguments)
            return texts.joined(separator: " · ")
        case .tasks(.network(let id)):
            return (store.network(id)?.subnets ?? []).map { subnet in
                subnet.subnet + (subnet.gateway.isEmpty ? "" : localized(" via \(subnet.gateway)"))
            }.joined(separator: " · ")
        case .managers: return snapshot.managers.sentence
        default: return ""
        }
    }
}
