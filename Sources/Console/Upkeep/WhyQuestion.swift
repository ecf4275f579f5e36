package import Basics
import Cells
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Why a task waits or is where it is, or where a service's next one would go.
package struct WhyQuestion: Sendable {
    package let question: PlacementQuestion
    /// The service that it is about.
    package let service: ServiceID
    private let cluster: ClusterState

    /// - Parameters:
    ///   - word: a service or task, by whatever people call it.
    ///   - snapshot: the cluster.
    ///   - now: the wall time.
    /// - Throws: that there is no such object.
    package init(
        _ word: String,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(CommandRefusal) {
        cluster = ClusterState(snapshot, receivedAt: now)
        let resolver = NameResolver(cluster: cluster)
        if let service = try? resolver.service(word) {
            question = cluster.openQuestion(about: service.id)
            self.service = service.id
            return
        }
        do throws(CommandRefusal) {
            let task = try resolver.task(word)
            question = .task(task.id)
            service = task.serviceID
        } catch {
            guard error.words.hasSuffix("not found") else { throw error }
            throw CommandRefusal("there is no service or task \(word)")
        }
    }

    /// The answer as a page.
    ///
    /// - Parameters:
    ///   - answer: what the scheduler says.
    ///   - postMortem: what is left of ``deceased``.
    ///   - findings: what is wrong with the service: the page begins with it.
    ///   - width: of the page.
    /// - Returns: its lines.
    package func page(
        _ answer: PlacementReport,
        _ postMortem: PostMortem? = nil,
        findings: [ClusterFinding],
        width: Int
    ) -> [PageLine] {
        var text = Description()
        for finding in findings {
            let reason = finding.reason.isEmpty ? "" : ": \(finding.reason)"
            let slot: StyleRole = finding.severity == .failure ? .bad : .warn
            text.answer(LocalizedText(named: "\(finding.name): \(finding.words)\(reason)"), slot)
        }
        let why = WhyText(
            cluster: cluster,
            question: question,
            deceased: deceased,
            postMortem: postMortem,
            placement: .success(answer),
            width: width
        )
        return (text.lines(width: width) + why.lines()).map { PageLine($0) }
    }

    /// The task whose end belongs to the answer; `nil` where none does.
    package var deceased: TaskID? { cluster.deceased(of: question)?.id }

    /// Why that one ended, as data; null where none did.
    package func end(_ postMortem: PostMortem?) -> JSONValue {
        guard let task = deceased.flatMap({ cluster.store.task($0) }) else { return .null }
        return DeathReport(task: task, cluster: cluster, postMortem: postMortem).json
    }

    /// What a node is called.
    package func name(of node: NodeID) -> String { cluster.nodeName(node).string }
}
