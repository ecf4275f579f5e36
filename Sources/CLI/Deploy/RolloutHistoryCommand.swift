import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import Procedures
import Reports
import Stacks
import SwarmModel
import SwarmStore

/// `skep rollout history NAME`: lists the releases of a service or the deployments of a stack.
struct RolloutHistoryCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "List the releases of a service or stack.",
        discussion: """
            skep keeps the last 10 releases of each service and the last 10 deployments of each \
            stack, with their outcomes, in Swarm configs. They contain service specs but no \
            secret data. `docker stack rm` removes the history of a stack.

            Examples:
              skep rollout history shop
              skep rollout history shop_web
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress).run { session in
            let snapshot = await session.snapshot()
            let store = snapshot.store
            let records = StackLog(of: name, in: store, now: snapshot.now).entries
            if !records.isEmpty || store.services.contains(where: { $0.stack == name }) {
                try snapshot.requireAccess(to: ["config"])

                try output.print(
                    HistoryResponse(stack: name, records: records).response,
                    after: progress
                )
            } else if let service = try? ServiceSelection(in: store, progress).one(name) {
                if let warning = snapshot.hiddenRecordsWarning { progress.warn(warning.english) }
                try output.print(Self.response(of: service, in: snapshot), after: progress)
            } else {
                throw RunError("nothing found in stack: \(name)")
            }
            return .done
        }
    }

    private static func response(
        of service: Service,
        in snapshot: ClusterSnapshot
    ) -> CommandReport {
        var response = CommandReport(
            schema: "skep.releases/1",
            list: "Releases",
            titles: ["RELEASE", "IMAGE", "OUTCOME", "TIME", "BY", "DIGEST", "NOTE"]
        )
        let known = ServiceReleases(of: service, in: snapshot)
        let history = known.history
        let target = history.previousGood?.number
        response.facts = [
            .init(key: "Service", value: .string(service.name)),
            .init(key: "PreviousGood", value: target.map { JSONValue($0) } ?? .null),
        ]
        let releases = history.releases
        response.remarks = unpinnedRemarks(for: releases.map(\.spec))
        response.rows = known.entries.reversed().map { entry in
            let release = entry.release
            let author = entry.author
            let time = entry.start.map { snapshot.wallTime(of: $0).toTheSecond.rfc3339 }
            let image = release.spec.task.container.image
            let notes = [
                release.number == history.current.number ? "current" : nil,
                release.restores.map { "rollback to \($0)" },
                release.number == target ? "undo target" : nil,
            ]
            return CommandReport.Row(
                name: "\(release.number)",
                json: [
                    "Release": JSONValue(release.number), "Image": .string(image),
                    "Outcome": .string(release.outcome.rawValue),
                    "Restores": release.restores.map { JSONValue($0) } ?? .null,
                    "RolledBack": .bool(releases.isRolledBack(release)),
                    "Time": time.map { .string($0) } ?? .null,
                    "By": author.map { .string($0) } ?? .null,
                    "Digest": release.spec.imageDigest.map { .string($0) } ?? .null,
                ],
                cells: [
                    .init("\(release.number)"), .init(ImageMessages.short(image)),
                    releases.outcomeCell(of: release), .init(time ?? "-"), .init(author ?? "-"),
                    .init(release.spec.shortDigest),
                    .init(notes.compactMap(\.self).joined(separator: ", ")),
                ]
            )
        }
        return response
    }
}

extension Array where Element: HistoryEntry {
    fileprivate func outcomeCell(of entry: Element) -> CommandReport.Cell {
        let text = outcomeText(of: entry)
        return switch entry.outcome {
        case .succeeded: .init(text, isRolledBack(entry) ? .warning : .good)
        case .failed: .init(text, .bad)
        case .incomplete: .init(text, .warning)
        case .inProgress, .unknown: .init(text)
        }
    }
}

extension ServiceSpec {
    /// The digest with the 12 digits that docker shows.
    fileprivate var shortDigest: String { imageDigest.map { String($0.prefix(19)) } ?? "none" }
}

private func unpinnedRemarks(for specs: [ServiceSpec]) -> [CommandReport.Cell] {
    guard specs.contains(where: { $0.imageDigest == nil }) else { return [] }
    return [
        .init("A rollback to an image without a digest cannot guarantee the old build.", .warning)
    ]
}

/// A stack's deployments as text or as JSON with the schema `skep.history/1`.
struct HistoryResponse {
    let stack: String
    let records: [StackEntry]

    var response: CommandReport {
        var response = CommandReport(
            schema: "skep.history/1",
            list: "Deploys",
            titles: ["DEPLOY", "TIME", "OUTCOME", "BY", "FILES", "MESSAGE"]
        )
        response.facts = [.init(key: "Stack", value: .string(stack))]
        response.remarks = unpinnedRemarks(for: records.flatMap { $0.services })
        response.rows = records.enumerated().reversed().map { index, record in
            let time = record.moment.toTheSecond
            let earlier = records[..<index].last?.specs ?? [:]
            let images = record.services.filter {
                earlier[$0.name]?.isSameRelease(as: $0) != true
            }.map {
                "\($0.name): \(ImageMessages.short($0.task.container.image)), digest \($0.shortDigest)"
            }
            return CommandReport.Row(
                name: "\(record.number)",
                json: [
                    "Deploy": .number("\(record.number)"), "Time": .string(time.rfc3339),
                    "By": .string(record.author), "Files": .array(record.files.map { .string($0) }),
                    "Message": .string(record.message), "Outcome": .string(record.outcome.rawValue),
                    "RolledBack": .bool(records.isRolledBack(record)),
                    "Changes": .array(record.shownSummary.map { .string($0.string) }),
                    "Images": .object(
                        record.services.map {
                            .init(key: $0.name, value: .string($0.task.container.image))
                        }
                    ),
                ],
                cells: [
                    .init("\(record.number)"), .init(time.rfc3339), records.outcomeCell(of: record),
                    .init(record.author),
                    .init(record.files.joined(separator: ", ")), .init(record.message),
                ],
                below: (record.shownSummary.map(\.string) + images).map { .init("    \($0)", .dim) }
            )
        }
        return response
    }
}
