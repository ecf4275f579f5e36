package import Basics
import Cells
package import ClusterSession
import Localization
package import NodeCalls
package import SwarmModel
import SwarmStore

/// Explains why a task is waiting or was placed on its node, or where a service's next task would
/// be placed.
package struct WhyQuestion: Sendable {
    package let question: PlacementQuestion
    /// The service that was named, or the service of the named task.
    package let service: ServiceID
    private let cluster: ClusterState

    /// - Parameters:
    ///   - word: The name or ID of a service or task.
    ///   - snapshot: The cluster state.
    ///   - now: The current real time.
    /// - Throws: An error if no such service or task exists.
    package init(
        _ word: String,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(PromptError) {
        cluster = ClusterState(snapshot, receivedAt: now)
        let resolver = NameResolver(cluster: cluster)
        if let service = try? resolver.service(word) {
            question = cluster.openQuestion(about: service.id)
            self.service = service.id
            return
        }
        do throws(PromptError) {
            let task = try resolver.task(word)
            question = .task(task.id)
            service = task.serviceID
        } catch {
            guard error.message.hasSuffix("not found") else { throw error }
            throw PromptError("no such service or task: \(word)")
        }
    }

    /// Renders the answer as a page.
    ///
    /// - Parameters:
    ///   - response: The scheduler's placement report.
    ///   - postMortem: The container details and last log lines of the ended task, ``deceased``.
    ///   - findings: The service's problems, which are listed first.
    ///   - width: The page width.
    /// - Returns: The lines of the page.
    package func page(
        _ response: PlacementReport,
        _ postMortem: PostMortem? = nil,
        findings: [ClusterFinding],
        width: Int
    ) -> [PageLine] {
        var text = Description()
        let advice = cluster.store.service(service).flatMap {
            PlacementAdvice($0, in: cluster.store)
        }
        for finding in findings {
            let reason = finding.reason.isEmpty ? "" : ": \(finding.reason)"
            let role: StyleRole = finding.severity == .failure ? .bad : .warn
            // The placement section has the fix for a task that cannot be scheduled.
            let isBelow = finding.fix.english.contains("skep why") || finding.fix == advice?.fix
            let message = LocalizedText(named: "\(finding.name): \(finding.explanation)\(reason)")
            text.respond(message, role, help: isBelow ? "" : finding.fix)
        }
        let why = WhyText(
            cluster: cluster,
            question: question,
            deceased: deceased,
            postMortem: postMortem,
            placement: .success(response),
            width: width,
            isStatusKnown: !findings.isEmpty
        )
        return (text.lines(width: width) + why.lines()).map { PageLine($0) }
    }

    /// The terminated task that the answer explains, if any.
    package var deceased: TaskID? { cluster.deceased(of: question)?.id }

    /// Returns why ``deceased`` terminated as JSON, or null if there is no such task.
    package func end(_ postMortem: PostMortem?) -> JSONValue {
        guard let task = deceased.flatMap({ cluster.store.task($0) }) else { return .null }
        return TaskExitReport(task: task, cluster: cluster, postMortem: postMortem).json
    }

    package func name(of node: NodeID) -> String { cluster.nodeName(node).string }
}
