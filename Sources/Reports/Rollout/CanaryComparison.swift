import Basics
import Cells
import Localization
import NodeCalls
package import Operations
import SwarmModel
package import SwarmStore

/// The old and the new release of a service, side by side.
package struct CanaryComparison: Sendable {
    package struct Side: Sendable {
        package let image: String
        package let ready: Int
        /// The number of tasks that should be running.
        package let desired: Int
        /// The tasks that have failed since the canary began, and those of them that were unhealthy.
        package let restarts: Int
        package let unhealthy: Int
        /// The averages per replica, or `nil` if they are unknown.
        package let processors: Double?
        package let memory: Int64?
        package let errorsPerMinute: Double?

        init(_ tasks: [SwarmTask], usage: UsageHistory, errors: Double?, in store: Store) {
            let failed = tasks.filter(\.hasDied)
            image = (tasks.last(where: \.isDesired) ?? tasks.last)?.image ?? ""
            ready = tasks.count(where: \.isServing)
            desired = tasks.count { $0.isDesired && $0.isLive }
            restarts = failed.count
            unhealthy = failed.count { $0.status.error.contains("unhealthy") }
            var sum = Usage()
            for task in tasks where task.isServing {
                sum += usage.usage(of: .task(task.id), in: store) ?? Usage()
            }
            processors = sum.containers > 0 ? sum.processors / Double(sum.containers) : nil
            memory = sum.containers > 0 ? sum.memory / Int64(sum.containers) : nil
            errorsPerMinute = errors
        }

        package var health: String {
            if unhealthy > 0 { return "unhealthy" }
            if restarts > 0 { return "restarting" }
            return ready < desired ? "starting" : (ready > 0 ? "ok" : "-")
        }
    }

    package let old: Side
    package let new: Side
    private let isSimulated: Bool

    /// - Parameters:
    ///   - canary: The service's tasks.
    ///   - usage: Their resource usage.
    ///   - errors: Their logged errors, or `nil` if the logs have not been read.
    ///   - store: The cluster.
    package init(
        _ canary: ServiceCanary,
        usage: UsageHistory,
        errors: ReleaseErrors?,
        in store: Store
    ) {
        old = Side(canary.old, usage: usage, errors: errors?.before, in: store)
        new = Side(canary.new, usage: usage, errors: errors?.after, in: store)
        isSimulated = usage.isSimulated(.service(canary.service.id))
    }

    /// The table as plain text.
    package var text: [String] { lines.map(\.text.string) }

    /// A heading and one row for each release.
    ///
    /// A value in which the new release is worse has a ▲.
    package var lines: [Line] {
        var table = TextColumns([
            "", "READY", "RESTARTS", "HEALTH", "CPU", "MEM", "ERRORS/MIN",
            isSimulated ? "IMAGE (simulated)" : "IMAGE",
        ])
        let images = ImageMessages.pair(old.image, new.image)
        func row(_ side: Side, _ name: Span, image: String, against other: Side?) -> [Span] {
            /// The margins keep small differences between two tasks from being marked.
            func cell(
                _ value: (Side) -> Double?,
                factor: Double,
                margin: Double,
                _ text: (Double) -> String
            ) -> Span {
                guard let own = value(side) else { return Span("-".safe, .dim) }
                let isWorse = other.flatMap(value).map { own > $0 * factor + margin } ?? false
                return isWorse ? Span((text(own) + " ▲").safe, .bad, .bold) : Span(text(own).safe)
            }
            return [
                name, Span("\(side.ready)/\(side.desired)".safe),
                cell({ Double($0.restarts) }, factor: 1, margin: 0) { "\(Int($0))" },
                Span(side.health.safe, side.restarts > 0 ? .bad : .text),
                cell(\.processors, factor: 2, margin: 0.05, UsageCells.percent),
                cell({ $0.memory.map(Double.init) }, factor: 1.5, margin: 20e6) {
                    Amount.bytes(Int64($0))
                },
                cell(\.errorsPerMinute, factor: 2, margin: 1) { "\(Int($0.rounded()))" },
                Span(image.safe, .dim),
            ]
        }
        table.add(row(old, Span("old", .oldVersion), image: images.old, against: nil))
        table.add(row(new, Span("new", .ok), image: images.new, against: old))
        return table.lines
    }
}
