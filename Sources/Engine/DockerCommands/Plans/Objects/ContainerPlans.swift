import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans `docker container rm`, `stop` and `kill`, which act on a task's container without going
/// through the swarm.
///
/// - Source: docker/cli `cli/command/container`.
enum ContainerPlans {
    static func remove(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        for flag in ["link", "volumes"] where line.isOn(flag) {
            throw DockerCommandError("skep does not support --\(flag) when removing containers")
        }
        let isForced = line.isOn("force")
        var plan = CommandPlan(persistence: .continues)
        for typed in line.arguments {
            let name = typed.withoutEnds { $0 == "/" }
            if name.isEmpty {
                plan.steps.append(.refused("container name cannot be empty"))
                continue
            }
            do throws(EngineError) {
                let found = try caller.lookup.container(name)
                // An exited container needs no request to the swarm.
                guard found.task.isLive else {
                    plan.steps.append(CommandStep(reply: .line(typed)))
                    continue
                }
                if !isForced {
                    throw EngineError(
                        status: 409,
                        message: "You cannot remove a running container \(found.id). Stop the "
                            + "container before attempting removal or force remove"
                    )
                }
                let command = ClusterCommand.removeContainer(found.task.id)
                plan.steps.append(CommandStep(command, reply: .line(typed)))
                plan.changes.append(PlannedChange(.remove, "container", found.task.name))
            } catch {
                var step = CommandStep.refused(error.asPrinted)
                step.toleratesMissing = isForced && error.status == 404
                plan.steps.append(step)
            }
        }
        plan.isDestructive = !plan.changes.isEmpty
        return plan
    }

    static func stop(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let flags = LineFlags(line)
        let timeout = try flags.last("timeout", NumberFlag.signed)
        let time = try flags.last("time", NumberFlag.signed)
        if timeout != nil, time != nil {
            throw DockerCommandError(
                "conflicting options: cannot specify both --timeout and --time"
            )
        }
        if let signal = line.value("signal"), !signal.isEmpty {
            throw DockerCommandError(
                "skep does not support --signal when stopping containers: use docker "
                    + "container kill --signal \(signal)"
            )
        }
        // A negative timeout means waiting indefinitely.
        let grace = (timeout ?? time).map { seconds in
            Duration.seconds((0...1_000_000_000).contains(seconds) ? seconds : 1_000_000_000)
        }
        var plan = CommandPlan(persistence: .continues)
        for name in line.arguments {
            do throws(EngineError) {
                let found = try caller.lookup.container(name)
                var step = CommandStep(reply: .line(name))
                // The engine allows stopping a container that has already stopped.
                if found.task.isLive {
                    step.command = .stopContainer(found.task.id, grace: grace)
                    plan.changes.append(PlannedChange(.stop, "container", found.task.name))
                }
                plan.steps.append(step)
            } catch {
                plan.steps.append(.refused(error.asPrinted))
            }
        }
        return plan
    }

    static func kill(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        let typed = line.value("signal") ?? ""
        let signal = typed.isEmpty ? "KILL" : typed
        var plan = CommandPlan(persistence: .continues)
        for name in line.arguments {
            do throws(EngineError) {
                let found = try caller.lookup.container(name)
                if !found.task.isLive {
                    throw EngineError(
                        status: 409,
                        message: "Container \(found.id) is not running"
                    )
                }
                let command = ClusterCommand.signalContainer(found.task.id, signal: signal)
                plan.steps.append(CommandStep(command, reply: .line(name)))
                let fields = [SpecDifference("signal", "", signal)]
                plan.changes.append(
                    PlannedChange(.signal, "container", found.task.name, differences: fields)
                )
            } catch {
                let rejection = EngineError(
                    status: error.status,
                    message: "Cannot kill container: \(name): \(error.message)"
                )
                plan.steps.append(.refused(rejection.asPrinted))
            }
        }
        return plan
    }
}
