import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// Reads the properties that a lesson can test on services.
extension LessonScene {
    func fact(_ name: String, _ service: Service) -> LessonFact? {
        let spec = service.spec
        let container = spec.task.container
        switch name {
        case "mode": return .text(spec.mode.name)
        case "replicas":
            return .number(
                spec.mode.replicas.map { Int(clamping: $0) } ?? counts(of: service).desired
            )
        case "running":
            let counts = counts(of: service)
            return .number(counts.running, of: counts.desired)
        case "image": return .text(Self.image(container.image))
        case "ports":
            return .texts((service.endpoint?.ports ?? spec.endpoint?.ports ?? []).map(\.forms))
        case "networks":
            return .texts(spec.task.networks.compactMap { store.network($0.target)?.name })
        case "mounts":
            return .texts(
                container.mounts.map { ["\($0.source):\($0.target)", $0.source, $0.target] }
            )
        case "secrets":
            return .texts(container.secrets.map { Self.forms($0.name, $0.file, "/run/secrets/") })
        case "configs":
            return .texts(container.configs.map { Self.forms($0.name, $0.file, "/") })
        case "health-check":
            return .flag(container.healthCheck.map { $0.test.first != "NONE" } ?? false)
        case "env": return .pairs(Self.environment(container.environment))
        case "labels": return .pairs(spec.labels)
        case "constraints":
            return .texts(spec.task.placement.constraints.map { $0.filter { $0 != " " } })
        case "stack": return .text(service.stack ?? "")
        case "nodes": return .texts(locations(of: service))
        case "spread": return .number(locations(of: service).count)
        case "failed":
            return .number(
                store.tasks(of: service.id).count { [.failed, .rejected].contains($0.state) }
            )
        case "updated":
            let running = store.tasks(of: service.id).filter {
                $0.state == .running && $0.desiredState <= .running
            }
            return .number(
                running.count {
                    $0.specVersion == service.specVersion || $0.spec.value == spec.task
                },
                of: counts(of: service).desired
            )
        case "update": return .text(service.updateStatus?.state.rawValue ?? "none")
        case "endpoint-mode": return .text((spec.endpoint?.mode ?? .vip).rawValue)
        case "limit-cpu": return .text(LessonAmount.cpus(spec.task.resources.limits.nanoCPUs))
        case "limit-memory":
            return .text(LessonAmount.memory(spec.task.resources.limits.memoryBytes))
        case "reserve-cpu":
            return .text(LessonAmount.cpus(spec.task.resources.reservations.nanoCPUs))
        case "reserve-memory":
            return .text(LessonAmount.memory(spec.task.resources.reservations.memoryBytes))
        case "restart-condition": return .text((spec.task.restart?.condition ?? .any).rawValue)
        case "since-begin": return sinceBegin(began.store.service(service.id)?.spec, spec)
        default:
            return Self.fact(name, "update", spec.update)
                ?? Self.fact(name, "rollback", spec.rollback)
        }
    }

    private static func fact(
        _ name: String,
        _ what: String,
        _ settings: UpdateConfig?
    ) -> LessonFact? {
        let settings = settings ?? .standard
        switch name {
        case "\(what)-parallelism": return .number(Int(clamping: settings.parallelism))
        case "\(what)-order": return .text(settings.order.rawValue)
        case "\(what)-failure-action": return .text(settings.failureAction.rawValue)
        case "\(what)-monitor": return .text(GoDuration.format(settings.effectiveMonitor))
        case "\(what)-delay": return .text(GoDuration.format(settings.delay))
        default: return nil
        }
    }

    /// Returns the spellings of a secret or config: its name, with and without its path in the
    /// container.
    private static func forms(_ name: String, _ file: FileTarget?, _ directory: String) -> [String]
    {
        guard let file else { return [name] }
        let path = file.name.hasPrefix("/") ? file.name : directory + file.name
        return [name, "\(name):\(path)", "\(name):\(file.name)"]
    }

    private static func environment(_ entries: [String]) -> [String: String] {
        var pairs: [String: String] = [:]
        for entry in entries {
            let parts = entry.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            pairs[String(parts[0])] = parts.count > 1 ? String(parts[1]) : ""
        }
        return pairs
    }

    /// Counts a service's desired, running, starting and unscheduled tasks.
    ///
    /// Tasks on a node that is not ready do not count as running, because their state is unknown.
    func counts(of service: Service) -> (
        desired: Int, running: Int, starting: Int, waiting: Int
    ) {
        var running = 0
        var starting = 0
        var waiting = 0
        var meant = 0
        for task in store.tasks(of: service.id) where task.desiredState <= .running {
            meant += 1
            guard task.state <= .running else { continue }
            let node = task.nodeID.flatMap { store.node($0) }
            if task.state <= .pending, task.nodeID == nil {
                waiting += 1
            } else if task.state < .running {
                starting += 1
            } else if node?.status.state == .ready {
                running += 1
            }
        }
        let desired = service.spec.mode.replicas.map { Int(clamping: $0) } ?? meant
        return (desired, running, starting, waiting)
    }

    /// Returns the names of the nodes that run tasks of a service.
    private func locations(of service: Service) -> [String] {
        let tasks = store.tasks(of: service.id).filter {
            $0.state == .running && $0.desiredState <= .running
        }
        return Set(tasks.compactMap { $0.nodeID.flatMap { store.node($0)?.displayName } }).sorted()
    }
}

extension PortConfig {
    /// The spellings that a lesson can use for the port, with the display form first.
    fileprivate var forms: [String] {
        let pair = "\(publishedPort):\(targetPort)"
        let long = "\(pair)/\(transport.rawValue)"
        let mode = publishMode.rawValue
        let short = transport == .tcp ? [pair, "\(publishedPort)", "\(pair) \(mode)"] : []
        return short + [long, "\(long) \(mode)"]
    }
}
