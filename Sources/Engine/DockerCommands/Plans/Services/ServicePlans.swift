import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans the service commands that do not build a spec from flags.
enum ServicePlans {
    static func change(
        of service: Service,
        to spec: ServiceSpec,
        in caller: CallerEnvironment
    ) -> PlannedChange {
        PlannedChange(
            .update,
            "service",
            service.name,
            differences: SpecDifference.between(service.spec, spec) {
                caller.store.network($0)?.name ?? $0.short
            }
        )
    }

    static func rollback(
        _ service: Service,
        called name: String,
        _ isDetached: Bool,
        in caller: CallerEnvironment
    ) -> CommandPlan {
        var change = change(of: service, to: service.previousSpec ?? service.spec, in: caller)
        change.kind = .rollback
        return CommandPlan(
            [
                CommandStep(
                    .rollbackService(service.id, version: service.meta.version),
                    reply: .line(name)
                )
            ],
            changes: [change],
            awaitsServices: !isDetached
        )
    }

    /// Plans `docker service rollback`.
    static func rollback(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let name = line.arguments.first ?? ""
        let service = try looked(up: "service", name, caller.lookup.service)
        return rollback(service, called: name, line.isOn("detach"), in: caller)
    }

    /// Plans `docker service scale A=3 B=5`.
    ///
    /// - Source: docker/cli `cli/command/service/scale.go`.
    static func scale(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let requests = line.arguments.map { CommaFields.pair($0) }
        for (request, text) in zip(requests, line.arguments)
        where request.key.isEmpty || (request.value ?? "").isEmpty {
            throw DockerCommandError(
                """
                invalid scale specifier '\(text)'.
                See 'docker service scale --help'.

                Usage:  \(CommandMessages(path: line.command).useLine)

                Scale one or multiple replicated services
                """
            )
        }
        var plan = CommandPlan(persistence: .continues, awaitsServices: !line.isOn("detach"))
        for (name, count) in requests {
            do throws(DockerCommandError) {
                let (step, change) = try scale(name, to: count ?? "", caller)
                plan.steps.append(step)
                plan.changes.append(change)
            } catch {
                plan.steps.append(.refused("\(name): \(error.message)"))
            }
        }
        return plan
    }

    private static func scale(
        _ name: String,
        to count: String,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> (CommandStep, PlannedChange) {
        let replicas: UInt64
        do throws(InvalidValue) {
            replicas = try NumberFlag.decimal(count)
        } catch {
            throw DockerCommandError("invalid replicas value \(count): \(error.reason)")
        }
        let service = try looked(up: "service", name, caller.lookup.service)
        var spec = service.spec
        switch spec.mode {
        case .replicated: spec.mode = .replicated(replicas: replicas)
        case .replicatedJob(let concurrent, _):
            spec.mode = .replicatedJob(maxConcurrent: concurrent, totalCompletions: replicas)
        case .global, .globalJob:
            throw DockerCommandError(
                "scale can only be used with replicated or replicated-job mode"
            )
        }
        spec.task.container.image = ImageReference.tagged(spec.task.container.image)
        var step = CommandStep(
            .updateService(service.id, version: service.meta.version, spec: spec),
            reply: .line("\(name) scaled to \(replicas)")
        )
        step.rejectionPrefix = "\(name): "
        return (step, change(of: service, to: spec, in: caller))
    }
}
