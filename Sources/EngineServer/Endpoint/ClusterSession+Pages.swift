package import ClusterSession
package import SwarmModel
package import SwarmStore

extension ClusterSession {
    /// What the image of the task that answered says for a path, as its catalogue has it.
    ///
    /// - Parameters:
    ///   - report: the request, which has one answer.
    ///   - path: what was asked for.
    ///   - store: the cluster when it was sent.
    /// - Returns: the page; `nil` if the image has none there.
    package func page(
        of report: RequestReport,
        path: String,
        _ store: Store
    ) async -> String? {
        guard let machines = self as? any MachineSession,
            let task = report.traces.first.flatMap({ store.task($0.task) }),
            let image = await machines.image(named: task.image)
        else { return nil }
        let plain = path.prefix { $0 != "?" }
        return image.answers.first { $0.path == plain }.map { PageText.filled($0.body, task) }
    }
}
