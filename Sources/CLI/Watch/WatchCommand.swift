import ArgumentParser
import Basics
import ClusterSession
import DockerCommands
import EngineClient
import FoundationEssentials
import GoTemplate
import Grammar
import Procedures
import SwarmModel
import SwarmStore

/// `skep watch`: sends notifications when problems start and when they are resolved.
struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Send alerts to a webhook or a command.",
        discussion: """
            Sends an alert when a service lacks replicas for longer than --after, an update \
            stops or is rolled back, a node goes down, the quorum is lost, service \
            discovery breaks or the cluster is unreachable. \
            Each problem is reported once when it starts and once when it is \
            resolved. Problems that occur together are grouped. Sent alerts are saved, so a \
            restart does not repeat them.

            Examples:
              skep watch --webhook https://example.org/hooks/swarm --after 2m
              skep watch --command 'logger "$SKEP_TEXT"'
            """
    )

    @Option(
        help: ArgumentHelp(
            "Send each alert to this URL with a POST request.",
            discussion: "Defaults to SKEP_WEBHOOK, which keeps a secret URL off the command line.",
            valueName: "url"
        )
    )
    var webhook: String?

    @Option(
        help: ArgumentHelp(
            "Run this shell command for each alert.",
            discussion:
                "The command receives the text in SKEP_TEXT and the alert as JSON on stdin.",
            valueName: "command"
        )
    )
    var command: String?

    @Option(
        help: ArgumentHelp(
            "Go template for the webhook body. (default: the alert as JSON)",
            valueName: "template"
        )
    )
    var template: String?

    @Option(
        help: ArgumentHelp(
            "Time that a service can lack replicas before an alert is sent. (default: 1m)",
            valueName: "duration"
        )
    )
    var after: TimeLimit?

    @Option(
        help: ArgumentHelp(
            "Name that distinguishes multiple watches of the same cluster.",
            valueName: "name"
        )
    )
    var name = "watch"

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        guard !name.isEmpty, name.allSatisfy({ $0.isLetter || $0.isNumber || "-_".contains($0) })
        else { throw ValidationError("--name accepts only letters, digits, - and _") }
        _ = try receivers(of: "")
    }

    func run() async throws {
        let progress = ProgressLine(output)
        let location = slotName
        let record = try StateRecord<WatchState>(
            directory: "watch",
            name: "\(name)-\(location.fileName)",
            for: "a watch of this cluster: use --name to run more than one"
        )
        let known = try record.read(version: WatchState.currentVersion)
        let receivers = try receivers(of: location)
        @Sendable func notices(_ state: WatchState) -> NoticeDelivery {
            NoticeDelivery(
                state,
                record: record,
                receivers: receivers,
                timeout: .init(shortage: after?.duration ?? .seconds(60)),
                output: output,
                progress: progress
            )
        }
        var waited: WatchState?
        var run = ScriptRun(target: target, progress: progress)
        if target.cluster.statePath == nil {
            // A manager without a leader does not report the swarm's ID.
            var watch = WatchRunner(notices: notices(known ?? WatchState(cluster: "")))
            run.opened = try await watch.awaitResponse(of: target, isFirstRun: known == nil)
            waited = watch.notices.state
        }
        let left = waited ?? known
        run.onlyReads = true
        try await run.run { session in
            let cluster = await session.snapshot().store.cluster.id.description
            var state = WatchState(cluster: cluster)
            if let left, [cluster, ""].contains(left.cluster) {
                state.memory = left.memory
                state.queue = left.queue
            } else if let left {
                progress.warn(
                    "skep: \(location) now belongs to swarm \(cluster), not \(left.cluster). "
                        + "Alerts for the previous swarm are discarded."
                )
            }
            var watch = WatchRunner(notices: notices(state))
            progress.note("watching \(location)")
            try await watch.run(session)
            return .done
        }
    }

    /// The cluster's name in notifications, as the user specified it.
    private var slotName: String {
        let environment = ProcessInfo.processInfo.environment
        let names = [
            target.cluster.statePath, target.host, target.context, environment["DOCKER_HOST"],
            environment["DOCKER_CONTEXT"],
        ]
        return names.lazy.compactMap(\.self).first { !$0.isEmpty } ?? "default"
    }

    private func receivers(of cluster: String) throws -> NoticeReceivers {
        let secret = ProcessInfo.processInfo.environment["SKEP_WEBHOOK"] ?? ""
        let address = webhook ?? (secret.isEmpty ? nil : secret)
        do {
            return NoticeReceivers(
                webhook: try address.map { try Webhook($0) },
                command: command,
                template: try template.map { try OutputTemplate($0) },
                cluster: cluster
            )
        } catch {
            throw ValidationError("\(error)")
        }
    }
}

extension String {
    /// The string converted to a safe file name component.
    fileprivate var fileName: String {
        let isPlain = { (character: Character) in
            character.isASCII && (character.isLetter || character.isNumber)
        }
        return String(map { isPlain($0) ? $0 : "-" }.suffix(100))
    }
}
