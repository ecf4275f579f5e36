package import Basics
package import ClusterSession
import Localization
import NodeAccess
import NodeCalls
import Operations
import POSIX
import Reports
import SwarmModel
import SwarmStore

/// The step of a service's canary, and the comparison of its releases.
package struct CanaryStatus: Sendable {
    /// The time limit for reading logs and usage.
    ///
    /// An unreachable node takes seconds to detect.
    private static let timeLimit = Duration.seconds(6)

    let canary: Canary
    let member: ServiceCanary
    /// The comparison, or `nil` if it was not requested.
    var comparison: CanaryComparison?
    var errors: ReleaseErrors?

    static func all(of services: [ServiceID], in snapshot: ClusterSnapshot) -> [ServiceID:
        CanaryStatus]
    {
        let canaries = Canary.all(
            of: services.compactMap { snapshot.store.service($0) },
            in: snapshot.store,
            now: snapshot.now
        )
        let pairs = canaries.flatMap { canary in
            canary.members.map { ($0.service.id, CanaryStatus(canary: canary, member: $0)) }
        }
        return Dictionary(pairs) { first, _ in first }
    }

    /// Adds the comparisons, with the usage and the logs that are available in time.
    package static func compared(_ all: [ServiceID: CanaryStatus], in session: any ClusterSession)
        async
        -> [ServiceID: CanaryStatus]
    {
        guard !all.isEmpty else { return all }
        let snapshot = await session.snapshot()
        async let usage = usage(of: all.values.map(\.member), in: session)
        let sampler = ErrorSampler(session)
        sampler.include(Array(all.keys), in: snapshot.store)
        let errors = await sampler.finish(within: timeLimit)
        let history = await usage
        return all.mapValues { status in
            var status = status
            status.comparison = CanaryComparison(
                status.member,
                usage: history,
                errors: errors[status.member.service.id],
                in: snapshot.store
            )
            status.errors = errors[status.member.service.id]
            return status
        }
    }

    private static func usage(of members: [ServiceCanary], in session: any ClusterSession) async
        -> UsageHistory
    {
        let engines = NodeEngines.ofUser(session)
        let (replies, sink) = AsyncStream<UsageReply>.makeStream()
        let asking = Task {
            _ = await FailureDetails.within(timeLimit) {
                await engines.ask(.usage(UsageCall(members.map { .service($0.service.id) }))) {
                    if case .usage(let reply) = $0 { sink.yield(reply) }
                }
            }
            sink.finish()
        }
        var history = UsageHistory()
        var silent = Set<NodeID?>()
        let running = members.flatMap { $0.old + $0.new }.filter { $0.state == .running }
        for await reply in replies {
            let store = await session.snapshot().store
            history.add(reply, in: store, at: .now)
            silent.formUnion(reply.rejections.keys.map(Optional.some))
            if running.allSatisfy({
                silent.contains($0.nodeID) || history.usage(of: .task($0.id), in: store) != nil
            }) {
                break
            }
        }
        asking.cancel()
        await engines.close()
        return history
    }

    var lines: [String] {
        [
            "\(member.service.name): canary \(canary.statusText().english); \(canary.shareText(of: member).english)"
        ] + (comparison?.text ?? [])
            + (errors?.messages ?? []).map { "new error: \($0.line)" }
    }

    var json: JSONValue {
        let phase =
            switch canary.phase {
            case .updating, .waitingForJob: "updating"
            case .baking: "baking"
            case .baked: "waiting"
            case .failed: "failed"
            }
        return [
            "Step": JSONValue(canary.step + 1), "Steps": .string(canary.plan.steps),
            "Phase": .string(phase),
            "Updated": JSONValue(member.updated),
            "Planned": JSONValue(member.target(at: canary.step)),
            "Total": JSONValue(member.total), "Old": comparison?.old.json ?? .null,
            "New": comparison?.new.json ?? .null,
        ]
    }
}

extension CanaryComparison.Side {
    fileprivate var json: JSONValue {
        [
            "Image": .string(image), "Ready": JSONValue(ready), "Restarts": JSONValue(restarts),
            "Health": .string(health),
            "MilliCPUs": processors.map { JSONValue(Int(($0 * 1_000).rounded())) } ?? .null,
            "Memory": memory.map { JSONValue($0) } ?? .null,
            "ErrorsPerMinute": errorsPerMinute.map { JSONValue(Int($0.rounded())) } ?? .null,
        ]
    }
}
