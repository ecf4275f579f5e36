import Basics
import SwarmModel
import SwarmStore

/// Sends the specs of one wave, each exactly once, although responses can be lost.
///
/// A second update would rerun a job (JOB-6) and overwrite the spec that Swarm rolls back to.
struct WaveSender: Sendable {
    private struct Request {
        let item: DeploymentPlan.Item
        var spec: ServiceSpec
        /// The service when the spec was last sent, or `nil` if it did not exist.
        var before: Service?
        var isSent = false
        var isAccepted = false
    }

    private var requests: [Request]
    private var hasFailed = false

    init(_ wave: [DeploymentPlan.Item]) {
        requests = wave.compactMap { item in item.spec.map { Request(item: item, spec: $0) } }
    }

    var names: [String] { requests.map(\.item.name) }

    /// The services whose specs the next call may send.
    var unsent: [String] {
        requests.filter { !$0.isSent || hasFailed && !$0.isAccepted }.map(\.item.name)
    }

    mutating func noteFailure() { hasFailed = true }

    /// Returns the commands to send, or `nil` once the store shows all specs.
    ///
    /// Call it only when the previous commands have their responses.
    mutating func next(in store: Store) -> [ClusterCommand]? {
        var (commands, isVisible) = ([ClusterCommand](), true)
        for (index, request) in requests.enumerated() {
            let service = store.service(named: request.spec.name)
            if request.isSent,
                request.isAccepted || !hasFailed || Self.isApplied(request, to: service)
            {
                requests[index].isAccepted = true
                isVisible = isVisible && service?.meta.version != request.before?.meta.version
                continue
            }
            (requests[index].before, requests[index].isSent) = (service, true)
            let spec = request.item.spec(in: store) ?? request.spec
            requests[index].spec = spec
            commands.append(service?.updating(to: spec) ?? .createService(spec))
        }
        hasFailed = false
        return commands.isEmpty && isVisible ? nil : commands
    }

    private static func isApplied(_ request: Request, to service: Service?) -> Bool {
        guard let service, let before = request.before else { return service != nil }
        if service.spec.mode.isJob {
            return service.jobStatus?.iteration != before.jobStatus?.iteration
        }
        // Another client can have scaled the service since, which a second update would revert.
        let spec = request.spec.withoutMarker
        var expected = service.userSpec.withRelease(of: spec)
        ServiceSettings(before.userSpec).revert(&expected, to: spec)
        return service.meta.version != before.meta.version
            && service.userSpec.hasNoDifferences(from: expected)
    }
}
