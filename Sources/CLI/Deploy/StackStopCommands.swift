import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import SwarmModel
import SwarmStore

/// `skep stack stop STACK…`: scales the services of stacks to 0.
struct StackStopCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop",
        abstract: "Scale the services of a stack to 0, and remember their counts.",
        discussion: """
            Global services, jobs and migrations are left alone. Networks, configs, secrets and \
            volumes are kept. Use `skep stack start` to restore the counts.

            Examples:
              skep stack stop staging
              skep stack stop staging --dry-run
            """
    )

    @OptionGroup var stacks: StackNames
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console) { runner, snapshot in
            let services = try stacks.services(in: snapshot.store).filter { service in
                guard let reason = Self.reason(toLeave: service, in: snapshot) else { return true }
                runner.progress.note("\(service.name) is left alone: \(reason)")
                return false
            }
            for service in services {
                guard let count = service.stoppedCount, !service.isPartlyStarted else { continue }
                runner.progress.note("\(service.name) is already stopped, and starts with \(count)")
            }
            var runner = runner
            runner.skipsHeldServices = false
            return try await runner.run("Stop", services.map { ServiceRequest(.stop, of: $0.id) })
        }
    }

    private static func reason(toLeave service: Service, in snapshot: ClusterSnapshot) -> String? {
        if service.isGlobal { return "a global service cannot be scaled" }
        let workload = Workload(of: service, in: snapshot.store, now: snapshot.now)
        guard workload.exits, service.stoppedCount == nil else { return nil }
        let kind = workload.text?.english ?? "job"
        return kind + (workload.override.map { " (\($0.english))" } ?? "")
    }
}

/// `skep stack start STACK…`: restores the replica counts of stopped stacks.
struct StackStartCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Restore the replica counts of a stopped stack.",
        discussion: """
            Starts each service that `skep stack stop` has stopped, on the nodes that have its \
            volumes. A service that was scaled or deployed since then keeps its new count.

            Examples:
              skep stack start staging
            """
    )

    @OptionGroup var stacks: StackNames
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console) { runner, snapshot in
            let store = snapshot.store
            let servers = try stacks.services(in: store).filter {
                $0.stoppedCount != nil
                    || $0.isReplicated && !Workload(of: $0, in: store, now: snapshot.now).exits
            }
            for service in servers where service.stoppedCount == nil {
                let count = Amount.count(Int(clamping: service.spec.mode.replicas ?? 0), "replica")
                runner.progress.note("\(service.name) is not stopped, and keeps \(count)")
            }
            return try await runner.run("Start", servers.map { ServiceRequest(.start, of: $0.id) })
        }
    }
}

struct StackNames: ParsableArguments {
    @Argument(help: ArgumentHelp("Names of stacks.", valueName: "stack"), completion: .stacks)
    var names: [String]

    func validate() throws {
        if names.contains("") { throw ValidationError("the name of a stack is empty") }
    }

    func services(in store: Store) throws(CLIError) -> [Service] {
        var found: [Service] = []
        for name in names.uniqued() {
            let members = store.services(of: .stack(name))
            if members.isEmpty { throw CLIError(noSuch: "stack", name) }
            found += members
        }
        return found
    }
}
