import ArgumentParser
import Basics
import ClusterSession
import Operations
import POSIX
import Procedures
import Reports
import SwarmModel
import SwarmStore

struct UpgradeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "upgrade",
        abstract: "Plan an upgrade of Docker Engine.",
        discussion: """
            Examples:
              skep upgrade plan --to 29.3.0
            """,
        subcommands: [UpgradePlanCommand.self]
    )
}

/// `skep upgrade plan`: lists the known problems of an engine version, and orders the nodes.
struct UpgradePlanCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "List the known problems of an upgrade, and propose an order.",
        discussion: """
            Compares the nodes' engine versions with the target version, and changes nothing. The \
            list of problems is built into skep, so also read Docker's release notes.

            Examples:
              skep upgrade plan --to 29.3.0
            """
    )

    @Option(
        help: ArgumentHelp(
            "Target version of Docker Engine, such as 29.3.0.",
            valueName: "version"
        ),
        transform: DockerVersion.parse
    )
    var to: DockerVersion

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let store = await session.snapshot().store
            let plan = try UpgradePlan(to: to, in: store)
            var report = response(plan, store)
            if output.format == "table", !output.quiet {
                report.remarks += try await commands(
                    for: plan.order,
                    NodeRunner(session: session, progress: ProgressLine(isQuiet: true))
                )
            }
            try output.print(report, after: progress)
            return .done
        }
    }

    private func response(_ plan: UpgradePlan, _ store: Store) -> CommandReport {
        let titles = plan.order.isEmpty ? [] : ["ORDER", "NODE", "ROLE", "STATUS", "VERSION"]
        var response = CommandReport(schema: "skep.upgrade/1", list: "Nodes", titles: titles)
        let problems = plan.problems.map { problem -> JSONValue in
            [
                "Status": .string(problem.status.rawValue), "Problem": .string(problem.text),
                "Advice": .string(problem.advice), "Source": .string(problem.source),
                "Services": .strings(problem.services),
            ]
        }
        response.facts = [
            .init(key: "Target", value: .string("\(to)")),
            .init(key: "Updated", value: .string(plan.updated)),
            .init(key: "NewestKnown", value: .string("\(plan.newest)")),
            .init(key: "Problems", value: .array(problems)),
        ]
        response.rows = plan.order.enumerated().map { index, node in
            let role = node.manager.map { $0.isLeader ? "leader" : "manager" } ?? "worker"
            let status = node.status.state.rawValue
            let version = node.description.engineVersion
            let isNewer = DockerVersion(version).map { $0 > to } == true
            return CommandReport.Row(
                name: store.argument(for: node.id),
                json: [
                    "ID": .string("\(node.id)"), "Name": .string(node.displayName),
                    "Role": .string(role),
                    "Status": .string(status), "Version": .string(version),
                ],
                cells: [
                    .init("\(index + 1)"), .init(node.displayName), .init(role),
                    .init(status, node.status.state == .ready ? nil : .bad),
                    .init(
                        version + (isNewer ? " (newer than the target)" : ""),
                        isNewer ? .warning : nil
                    ),
                ]
            )
        }
        response.remarks = remarks(plan)
        return response
    }

    private func remarks(_ plan: UpgradePlan) -> [CommandReport.Cell] {
        var lines: [CommandReport.Cell] =
            plan.order.isEmpty ? [.init("All nodes run \(to).", .good)] : []
        if to > plan.newest {
            let text = "▲ \(to) is newer than this skep's list of problems. Read its release notes."
            lines += [.init(""), .init(text, .warning)]
        }
        lines += [
            .init(""),
            .init(
                "Known problems up to Engine \(plan.newest), as of \(plan.updated)"
                    + (plan.problems.isEmpty ? ": none" : ":"),
                .accent
            ),
        ]
        for problem in plan.problems {
            switch problem.status {
            case .new: lines.append(.init("▲ New in \(to): \(problem.text)", .warning))
            case .remains: lines.append(.init("· Still in \(to): \(problem.text)"))
            case .fixed: lines.append(.init("✓ Not in \(to): \(problem.text)", .good))
            }
            if problem.status != .fixed {
                if !problem.services.isEmpty {
                    lines.append(.init("  May affect: " + problem.services.joined(separator: ", ")))
                }
                lines.append(.init("  " + problem.advice))
            }
            lines.append(.init("  " + problem.source, .dim))
        }
        return lines
    }

    /// Suggests only commands that pass the checks of a maintenance now.
    private func commands(for order: [Node], _ nodes: NodeRunner) async throws -> [CommandReport
        .Cell]
    {
        let store = await nodes.session.snapshot().store
        var lines: [CommandReport.Cell] = [.init("")]
        var ready: [(name: String, options: [String])] = []
        for node in order {
            var plan = MaintenancePlan(
                nodes: [node],
                command: ["ssh", "{}"],
                drainOptions: .init(parallelism: 1, accepted: [], stoppedInPlace: []),
                alreadyDegraded: [],
                cluster: "",
                at: .now
            )
            var check = try await MaintenanceCheck(of: "\(node.id)", plan, nodes)
            let stopped = check.rejected.compactMap(\.service).uniqued()
            // With one or two managers, there is no other way to restart one.
            let quorum = check.rejected.filter {
                $0.kind == .quorum && store.nodes.count { $0.manager != nil } < 3
            }
            plan.drainOptions.stoppedInPlace = stopped
            plan.drainOptions.accepted = quorum.map { _ in "quorum:\(check.name)" }
            if !check.passes { check = try await MaintenanceCheck(of: "\(node.id)", plan, nodes) }
            guard check.passes else {
                lines += (check.errors + check.rejected.map(\.message)).map {
                    .init("✗ \(check.name) cannot be upgraded yet: \($0)", .bad)
                }
                continue
            }
            lines += stopped.map {
                .init("▲ \($0) stops on \(check.name) until that node is back", .warning)
            }
            lines += quorum.map { .init("▲ \($0.text)", .warning) }
            ready.append(
                (
                    store.argument(for: node.id),
                    stopped.map { "--stop-in-place=\($0)" }
                        + plan.drainOptions.accepted.map { "--accept=\($0)" }
                )
            )
        }
        for (title, group) in [
            ("Upgrade one node first:", ready.prefix(1)),
            ("If its tasks work, upgrade the others:", ready.dropFirst()),
        ] where !group.isEmpty {
            let words = (group.map(\.name) + group.flatMap(\.options).uniqued()).map(
                QuotedCommand.quoted
            ).joined(separator: " ")
            lines += [
                .init(title, .accent),
                .init(
                    "  skep maintenance \(words) --expect-version \(to) -- ssh {} UPGRADE-COMMAND"
                ),
            ]
        }
        return lines
    }
}

extension DockerVersion {
    @Sendable static func parse(_ text: String) throws -> DockerVersion {
        guard let version = DockerVersion(text) else {
            throw ValidationError("use a full version, such as 29.3.0")
        }
        return version
    }
}
