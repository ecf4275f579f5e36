package import Basics
import ClusterSession
import Compose
package import SwarmModel
package import SwarmStore

/// Simulates a deployment on a copy of a cluster, with the same steps in the same order.
package struct StackDryRun: ForecastScript {
    private var request: StackRequest
    /// The planned steps, which are `nil` before the first call and after the service steps have
    /// been queued.
    private var plan: StackSteps?
    private var hasBegun = false
    private var queue: ArraySlice<StackSteps.Step> = []
    private var resolver = StackResolver()
    /// The step that is waiting for a response.
    private var current: StackSteps.Step?
    package private(set) var obstacles: [String] = []

    package init(_ request: StackRequest) { self.request = request }

    /// Throws if an image is missing, because a forecast assumes that every image can be pulled.
    package init(checkingImagesOf request: StackRequest) throws(EngineError) {
        if let reason = request.facts.missingImages {
            throw EngineError(status: 404, message: reason)
        }
        self.init(request)
    }

    package mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        request.facts.now = now
        begin(store)
        guard current == nil else { return [] }
        while let step = nextStep() {
            if case .refused(let error) = step.item.change {
                stop(error.message)
                return []
            }
            guard let command = step.command else { continue }
            current = step
            return [command]
        }
        return []
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        guard let step = current else { return }
        current = nil
        switch result {
        case .success(let outcome): resolver.record(step, outcome)
        // Stop at the first error. The forecaster reports the error itself.
        case .failure: stop(nil)
        }
    }

    package var isThrough: Bool { hasBegun && plan == nil && queue.isEmpty && current == nil }

    // MARK: Steps

    private mutating func begin(_ store: Store) {
        guard !hasBegun else { return }
        hasBegun = true
        let steps = StackSteps(request, in: store)
        if let rejection = steps.rejection { return stop(rejection.message) }
        plan = steps
        resolver = steps.stored
        queue = ArraySlice(steps.leftOvers + steps.networks + steps.secrets + steps.configs)
    }

    /// Service steps are computed once all objects that they refer to have IDs.
    private mutating func nextStep() -> StackSteps.Step? {
        if queue.isEmpty, let plan {
            queue = plan.services(resolver: resolver)[...]
            self.plan = nil
        }
        return queue.popFirst()
    }

    private mutating func stop(_ reason: String?) {
        if let reason { obstacles.append(reason) }
        queue = []
        plan = nil
    }
}

extension StackResolver {
    /// Records the ID of the object that a step created, for the services that refer to it.
    mutating func record(_ step: StackSteps.Step, _ outcome: CommandOutcome) {
        let (name, id) = (step.item.name, outcome.createdID ?? "")
        switch step.command {
        case .createNetwork: networks[name] = NetworkID(id)
        case .createSecret: secrets[name] = SecretID(id)
        case .createConfig: configs[name] = ConfigID(id)
        default: break
        }
    }
}
