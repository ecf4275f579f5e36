import Compose
import Localization
import Operations
import SwarmModel
import SwarmStore

// The waves and canaries of a deployment.
extension StackRequest {
    /// Returns the full names of the services, so that each comes in a later wave than the
    /// services that it depends on.
    ///
    /// Without `--ordered`, there is one wave.
    ///
    /// - Throws: an error for a cycle or an unknown service.
    func waves() throws(StackError) -> [[String]] {
        guard rollout.isOrdered else { return [serviceNames] }
        var left = stack.services
        let names = Set(left.map(\.name))
        for service in left {
            guard let unknown = service.dependencies.first(where: { !names.contains($0) }) else {
                continue
            }
            let message = "service \(service.name) depends on \(unknown), which is not in the stack"
            throw .written(.invalid(message), at: service.location)
        }
        var waves: [[String]] = []
        var done = Set<String>()
        while let first = left.first {
            let wave = left.filter { $0.dependencies.allSatisfy(done.contains) }.map(\.name)
            guard !wave.isEmpty else {
                let cycle = Self.cycle(from: first, among: left).joined(separator: " → ")
                throw .invalid(
                    "depends_on has a cycle: \(cycle). Remove one of these dependencies, or deploy without --ordered."
                )
            }
            waves.append(wave.map(name.scoped))
            done.formUnion(wave)
            left.removeAll { done.contains($0.name) }
        }
        return waves
    }

    /// Follows dependencies until one repeats.
    ///
    /// Each of `services` depends on another of them.
    private static func cycle(
        from first: ComposeStack.Service,
        among services: [ComposeStack.Service]
    ) -> [String] {
        var path: [String] = []
        var current = first
        while !path.contains(current.name) {
            path.append(current.name)
            current = services.first { current.dependencies.contains($0.name) } ?? current
        }
        return path.drop { $0 != current.name } + [current.name]
    }

    /// Returns the canary plan that the flags or the labels give a service.
    func canaryPlan(for spec: ServiceSpec) throws(CanaryPlan.Invalid) -> CanaryPlan? {
        Workload(of: spec).exits ? nil : try rollout.canaryPlan(labels: spec.labels)
    }
}

extension StackSteps {
    /// The error in the rollout flags or in `depends_on`, or another deployment that is running.
    var rolloutRejection: StackError? {
        if !request.rollout.isForced,
            let refusal = changePlan(using: [.stack(name.text)]).refusals.first
        {
            return .notAdmitted(refusal)
        }
        do { _ = try request.waves() } catch { return error }
        guard request.rollout.needsCanary,
            !request.hasCanarySteps(in: store)
        else { return nil }
        return .invalid(
            "--bake and --gate need canary steps. Add --canary, --steps or the label \(CanaryPlan.stepsLabel)."
        )
    }

    /// The notes about canaries that the steps start or end, and about data.
    func rolloutNotes(for steps: [Step]) -> [StackNote] {
        var notes: [StackNote] = []
        for step in steps {
            if let note = step.note {
                notes.append(.risk(Risk(.operation, LocalizedText(named: note))))
            }
            if let pin = step.pin {
                notes.append(.pin(pin.english, isNew: step.isPinNew && step.command != nil))
            }
            guard let spec = step.command?.spec else { continue }
            if spec.canary != nil {
                notes += canaryNotes(for: spec)
            } else if let stored = store.service(named: spec.name), stored.spec.canary != nil,
                stored.userSpec.isSameRelease(as: spec.withoutMarker)
            {
                notes.append(.endsCanary(service: spec.name))
            }
        }
        return notes + canaryWarnings(for: steps) + steps.flatMap(\.warnings).map { .risk($0) }
    }
}
