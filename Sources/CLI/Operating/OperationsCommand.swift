import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import Procedures
import SwarmModel

/// `skep operations`: lists, resumes and cancels the unfinished operations of every skep.
struct OperationsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "operations",
        abstract: "List, resume or cancel unfinished operations.",
        discussion: """
            Covers the operations that any skep has started on this swarm, from any machine.

            Examples:
              skep operations
              skep operations resume drain/node3
              skep operations cancel volume-move/shop_db
            """,
        subcommands: [
            OperationsListCommand.self, OperationsWaitCommand.self, OperationsResumeCommand.self,
            OperationsCancelCommand.self,
        ],
        defaultSubcommand: OperationsListCommand.self
    )
}

struct OperationsListCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the operations that are running or were interrupted.",
        discussion: """
            An operation whose skep was killed shows as running for up to a minute.

            Examples:
              skep operations list
              skep operations list --format json
            """,
        aliases: ["ls"]
    )

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let snapshot = await session.snapshot()
            let claims = Claim.all(in: snapshot.store, now: snapshot.now)
            var report = CommandReport(
                schema: "skep.operations/1",
                list: "Operations",
                titles: claims.isEmpty ? [] : ["NAME", "STATE", "OWNER", "STARTED", "PROGRESS"]
            )
            report.rows = claims.map(Self.row)
            if let warning = snapshot.hiddenRecordsWarning {
                progress.warn(warning.english)
            } else if claims.isEmpty {
                report.remarks = [.init("No unfinished operations")]
            }
            try output.print(report, after: progress)
            return .done
        }
    }

    private static func row(_ claim: Claim) -> CommandReport.Row {
        let author = claim.owner?.author
        let time = claim.owner?.startedAt.toTheSecond.rfc3339
        return CommandReport.Row(
            name: claim.jsonName,
            json: [
                "Name": .string(claim.jsonName), "Kind": .string(claim.kind.rawValue),
                "State": .string(claim.state.rawValue),
                "Owner": author.map { .string($0) } ?? .null,
                "StartedAt": time.map { .string($0) } ?? .null, "Progress": .string(claim.progress),
            ],
            cells: [
                .init(claim.name),
                .init(claim.state.rawValue, claim.state == .interrupted ? .warning : nil),
                .init(author ?? "unknown"), .init(time ?? "unknown"), .init(claim.progress),
            ]
        )
    }
}

struct OperationsWaitCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait",
        abstract: "Wait until an operation has ended.",
        discussion: """
            Exits with 0 if the operation succeeds, or had already ended. Exits with 1 if it fails \
            or is canceled, and if it is interrupted or paused, because it then needs an operator.

            Examples:
              skep operations wait volume-move/shop_db
              skep operations wait --timeout 30m
            """
    )

    @Argument(
        help: ArgumentHelp(
            "Operation from `skep operations`. (default: all)",
            valueName: "operation"
        )
    )
    var name: String?

    @Option(help: .timeout) var timeout: TimeLimit?

    @Flag(name: .shortAndLong, help: "Print errors only.")
    var quiet = false

    @OptionGroup var target: TargetOptions

    func validate() throws {
        guard let name, Claim.Kind(ofOperation: name) == nil else {
            return
        }
        throw ValidationError("invalid operation \(name): use a name from skep operations")
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(isQuiet: quiet, in: console)
        let run = ScriptRun(target: target, progress: progress, timeout: timeout, onlyReads: true)
        try await run.run { session in
            try await session.snapshot().requireAccess(to: ["config"])
            var watched: [String: WatchedOperation] = [:]
            try await NodeRunner(session: session, progress: progress).wait { snapshot in
                guard snapshot.lostContact == nil else { return false }
                let claims = Claim.all(in: snapshot.store, now: snapshot.now)
                    .filter { name.map($0.isNamed) ?? true }
                if let stopped = claims.first(where: { [.interrupted, .paused].contains($0.state) })
                {
                    throw RunError(
                        "\(stopped.description) needs an operator. \(stopped.remedy)"
                    )
                }
                if let first = claims.first { progress.show("\(first.name): \(first.progress)") }
                for claim in claims {
                    let store = snapshot.store
                    watched[claim.name, default: .init(claim: claim, first: store, last: store)]
                        .last = store
                }
                return claims.isEmpty
            }
            if watched.isEmpty {
                progress.note(
                    "\(name.map { "\($0) is not" } ?? "No operation is") running. For the result of an update, run skep wait."
                )
            }
            let snapshot = await session.snapshot()
            let failures = watched.values.compactMap { $0.failure(in: snapshot) }.sorted()
            guard failures.isEmpty else { throw RunError(failures.joined(separator: "\n")) }
            let services = watched.values.flatMap { $0.services(in: snapshot.store) }
            if services.isEmpty { return .done }
            var wait = RolloutWait(session: session, progress: progress)
            wait.endsWhenIdle = timeout == nil
            return try await progress.finish {
                Outcome(of: try await wait.wait(forUpdatesOf: services))
            }
        }
    }
}
