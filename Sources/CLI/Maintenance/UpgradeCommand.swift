import ArgumentParser
import Basics
import ClusterSession
import Operations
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
struct UpgradePlanCommand: AsyncParsableCommand {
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

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let store = await session.snapshot().store
            try output.print(response(try UpgradePlan(to: to, in: store), store), after: progress)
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
            .init(key: "Problems", value: .array(problems)),
        ]
        response.rows = plan.order.enumerated().map { index, node in
            let role = node.manager.map { $0.isLeader ? "leader" : "manager" } ?? "worker"
            let (status, version) = (node.status.state.rawValue, node.description.engineVersion)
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
        response.remarks = remarks(plan) + commands(response.rows.map(\.name))
        return response
    }

    private func remarks(_ plan: UpgradePlan) -> [CommandReport.Cell] {
        var lines: [CommandReport.Cell] =
            plan.order.isEmpty ? [.init("All nodes run \(to).", .good)] : []
        lines += [
            .init(""),
            .init(
                "Known problems as of \(plan.updated)" + (plan.problems.isEmpty ? ": none" : ":"),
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

    private func commands(_ names: [String]) -> [CommandReport.Cell] {
        func command(_ names: ArraySlice<String>) -> CommandReport.Cell {
            let nodes = names.map(QuotedCommand.quoted).joined(separator: " ")
            return .init(
                "  skep maintenance \(nodes) --expect-version \(to) -- ssh {} UPGRADE-COMMAND"
            )
        }
        guard !names.isEmpty else { return [] }
        let first = [
            .init(""), .init("Upgrade one node first:", .accent), command(names.prefix(1)),
        ]
        return first
            + (names.count == 1
                ? []
                : [
                    .init("If its tasks work, upgrade the others:", .accent),
                    command(names.dropFirst()),
                ])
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
