import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// One kind of finding, and how to find it in the whole cluster.
///
/// A check relies only on data that the cluster reports. It finds nothing when the engine does not
/// expose the data.
struct SwarmCheck: Sendable {
    /// The objects of one finding, and its fixes.
    struct Match {
        let objects: [Finding.Subject]
        let fixes: [Fix]
    }

    let kind: Finding.Kind
    let look: @Sendable (CheckContext) -> [Finding]

    /// - Parameters:
    ///   - name: The check's name in JSON output.
    ///   - scope: The kind of object that a finding is about.
    ///   - severity: An error means that something is broken now. Anything less is a risk.
    ///   - title: A heading that covers all affected objects.
    ///   - message: The status of one object in `skep status`, for an error.
    ///   - cause: Why the finding matters, or an empty text if the detail of each object explains it.
    ///   - matches: Returns one match for each finding.
    init(
        _ name: String,
        _ scope: Finding.Kind.Scope,
        _ severity: Finding.Severity,
        _ title: LocalizedText,
        message: LocalizedText? = nil,
        cause: LocalizedText,
        matches: @escaping @Sendable (CheckContext) -> [Match]
    ) {
        let isRisk = severity < .failure
        let kind = Finding.Kind(
            name: name,
            scope: scope,
            isRisk: isRisk,
            mustLast: true,
            title: title
        )
        self.kind = kind
        look = { context in
            matches(context).map { match in
                let subject = scope == .swarm ? .cluster : match.objects[0]
                var finding = Finding(
                    kind,
                    severity,
                    subject,
                    message ?? title,
                    cause: cause.isEmpty ? subject.detail : cause,
                    fixes: match.fixes
                )
                finding.objects = match.objects
                return finding
            }
        }
    }

    static let all: [SwarmCheck] = managers + nodes + networks + reach + services + tasks
}

/// The cluster state that every ``SwarmCheck`` inspects.
struct CheckContext: Sendable {
    let cluster: ClusterState
    let nodes: [Node]
    let services: [Service]

    var store: Store { cluster.store }
    var now: Moment { cluster.snapshot.now }

    init(_ cluster: ClusterState) {
        self.cluster = cluster
        nodes = cluster.nodeOrder.compactMap { cluster.store.node($0) }
        services = cluster.serviceOrder.compactMap { cluster.store.service($0) }
    }

    func match(_ service: Service, _ detail: LocalizedText = "", _ fixes: Fix...)
        -> SwarmCheck.Match
    {
        SwarmCheck.Match(
            objects: [.of(service, detail)],
            fixes: fixes.withRisks(for: service, in: store)
        )
    }

    func match(_ node: Node, _ detail: LocalizedText, _ fixes: Fix...) -> SwarmCheck.Match {
        SwarmCheck.Match(objects: [.of(node, detail)], fixes: fixes)
    }
}
