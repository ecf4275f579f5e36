import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import DockerCommands
import EngineClient
import FoundationEssentials
import GoTemplate
import SwarmModel
import SwarmStore
import Upkeep

/// `skep watch`: tells somebody when something goes wrong, and when it is well again.
struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Tell a webhook or a command when a cluster is in trouble, and when it is well.",
        discussion: """
            Tells of services that are short of replicas for longer than --after, of updates that stop or \
            are rolled back, of lost nodes, a lost quorum and a cluster that does not answer: each once, \
            and once more when it is over. What goes wrong together is told together. What was told is \
            remembered, so that a restart tells nothing twice.
            """
    )

    @Option(
        help: ArgumentHelp(
            "Send notices there by POST.",
            discussion: "SKEP_WEBHOOK says the same where an address is secret.",
            valueName: "url"
        )
    )
    var webhook: String?

    @Option(
        help: ArgumentHelp(
            "Run a shell command for each notice.",
            discussion: "It finds the text in SKEP_TEXT and reads the notice as JSON.",
            valueName: "command"
        )
    )
    var command: String?

    @Option(
        help: ArgumentHelp(
            "What a webhook gets instead of the notice as JSON, in Go's template language.",
            valueName: "template"
        )
    )
    var template: String?

    @Option(
        help: ArgumentHelp("How long a service may be short of replicas (1m).", valueName: "time")
    )
    var after: TimeLimit?

    @Option(help: ArgumentHelp("Tells several watches of one cluster apart.", valueName: "name"))
    var name = "watch"

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        guard !name.isEmpty, name.allSatisfy({ $0.isLetter || $0.isNumber || "-_".contains($0) })
        else { throw ValidationError("--name takes letters, digits, - and _") }
        _ = try receivers(of: "")
    }

    func run() async throws {
        let progress = output.progress
        let place = placeName
        let record = try StateRecord<WatchState>(
            folder: "watch",
            name: "\(name)-\(place.fileName)",
            for: "a watch of this cluster; --name tells several apart"
        )
        let known = try record.read(version: WatchState.currentVersion)
        let receivers = try receivers(of: place)
        @Sendable func notices(_ state: WatchState) -> NoticeDelivery {
            NoticeDelivery(
                state,
                record: record,
                receivers: receivers,
                patience: .init(shortage: after?.duration ?? .seconds(60)),
                output: output,
                progress: progress
            )
        }
        var waited: WatchState?
        // The first time, a cluster has to answer: else its address may be wrong.
        if let known, target.cluster.stateFolder == nil {
            var watch = WatchWork(notices: notices(known))
            try await watch.awaitAnswer(of: target)
            waited = watch.notices.state
        }
        let left = waited ?? known
        var run = ScriptRun(target: target, progress: progress)
        run.onlyReads = true
        try await run.run { session in
            let cluster = await session.snapshot().store.cluster.id.description
            let state = left.flatMap { $0.cluster == cluster ? $0 : nil }
            if let left, state == nil {
                progress.warn(
                    "skep: \(place) now belongs to swarm \(cluster), not \(left.cluster). "
                        + "Alerts for the previous swarm are discarded."
                )
            }
            var watch = WatchWork(notices: notices(state ?? WatchState(cluster: cluster)))
            progress.note("watching \(place)")
            try await watch.run(session)
            return .done
        }
    }

    /// What the cluster is called in notices: as it was named here.
    private var placeName: String {
        let environment = ProcessInfo.processInfo.environment
        let names = [
            target.cluster.stateFolder, target.host, target.context, environment["DOCKER_HOST"],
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
                template: try template.map { try AnswerTemplate($0) },
                cluster: cluster
            )
        } catch {
            throw ValidationError("\(error)")
        }
    }
}

extension String {
    /// The same as a part of a file's name.
    fileprivate var fileName: String {
        let isPlain = { (character: Character) in
            character.isASCII && (character.isLetter || character.isNumber)
        }
        return String(map { isPlain($0) ? $0 : "-" }.suffix(100))
    }
}
