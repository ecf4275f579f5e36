import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Scales the services of stacks to 0, and remembers their counts.
package struct StopStacks: SubcommandProcedure {
    private let names: [String]

    package init(_ names: [String]) { self.names = names }

    package var arguments: [String] { ["stack", "stop"] + names }

    package func run(in context: RunContext) async throws -> Outcome {
        let snapshot = await context.session.snapshot()
        let services = try snapshot.store.services(ofStacks: names).filter { service in
            guard let reason = Self.reason(toLeave: service, in: snapshot) else { return true }
            context.progress.note("\(service.name) is left alone: \(reason)")
            return false
        }
        for service in services {
            guard let count = service.stoppedCount, !service.isPartlyStarted else { continue }
            context.progress.note("\(service.name) is already stopped, and starts with \(count)")
        }
        let requests = services.map { ServiceRequest(.stop, of: $0.id) }
        return try await context.change("Stop", requests, skipsHeldServices: false)
    }

    private static func reason(toLeave service: Service, in snapshot: ClusterSnapshot) -> String? {
        if service.isGlobal { return "a global service cannot be scaled" }
        let workload = Workload(of: service, in: snapshot.store, now: snapshot.now)
        guard workload.exits, service.stoppedCount == nil else { return nil }
        let kind = workload.text?.english ?? "job"
        return kind + (workload.override.map { " (\($0.english))" } ?? "")
    }
}

/// Restores the replica counts of stopped stacks.
package struct StartStacks: SubcommandProcedure {
    private let names: [String]

    package init(_ names: [String]) { self.names = names }

    package var arguments: [String] { ["stack", "start"] + names }

    package func run(in context: RunContext) async throws -> Outcome {
        let snapshot = await context.session.snapshot()
        let store = snapshot.store
        let servers = try store.services(ofStacks: names).filter {
            $0.stoppedCount != nil
                || $0.isReplicated && !Workload(of: $0, in: store, now: snapshot.now).exits
        }
        for service in servers where service.stoppedCount == nil {
            let count = Amount.count(Int(clamping: service.spec.mode.replicas ?? 0), "replica")
            context.progress.note("\(service.name) is not stopped, and keeps \(count)")
        }
        return try await context.change("Start", servers.map { ServiceRequest(.start, of: $0.id) })
    }
}

extension Store {
    fileprivate func services(ofStacks names: [String]) throws -> [Service] {
        try names.uniqued().flatMap { name in
            let members = services(of: .stack(name))
            if members.isEmpty { throw RunError(noSuch: "stack", name) }
            return members
        }
    }
}
