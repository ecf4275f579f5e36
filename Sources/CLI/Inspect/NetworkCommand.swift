import ArgumentParser
import Basics
import ClusterSession
import NodeAccess
import NodeCalls
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

struct NetworkCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "network",
        abstract: "Diagnose overlay networks.",
        discussion: """
            Examples:
              skep network check --probe
            """,
        subcommands: [NetworkCheckCommand.self]
    )
}

/// `skep network check`: finds out why containers on different nodes cannot communicate.
struct NetworkCheckCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Find out why containers on different nodes cannot communicate.",
        discussion: """
            Compares each engine's service discovery records with the managers' tasks, and looks \
            for overlapping subnets. With --probe, it also sends test packets between tasks from \
            temporary containers, which finds blocked ports, MTU problems, dead virtual IPs, \
            and routed or published ports that accept no connections. Exits with 1 if it finds a \
            problem, or if the probe cannot run.

            Examples:
              skep network check
              skep network check shop_default --probe
            """
    )

    @Argument(help: "Overlay network to check. (default: all)")
    var network: String?

    @Flag(help: "Also send test packets between the tasks on each pair of nodes.")
    var probe = false

    @Option(help: "Image with BusyBox for the probe. Nodes pull it if necessary.")
    var image = NetworkCall.defaultImage

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            var call = NetworkCall(probeImage: probe ? image : nil)
            if let network {
                let overlays = await session.snapshot().store.networks.filter {
                    $0.spec.driverName == "overlay"
                }
                guard
                    let found = overlays.first(where: {
                        $0.name == network || [$0.id.description, $0.id.short].contains(network)
                    })
                else {
                    throw RunError(
                        noSuch: "overlay network",
                        network,
                        advice: "Run docker network ls to list the networks."
                    )
                }
                call.network = found.id
            }
            progress.show("checking the nodes", changes: [])
            let report = try await NodeEngines.using(session) { try await $0.check(call) }
            try Task.checkCancellation()
            let store = await session.snapshot().store
            let text = NetworkText(report, store: store)
            let printing = PagePrinting(output: output, progress: progress)
            try printing.print(
                text.page(width: printing.width),
                or: Self.response(report, text, store)
            )
            return report.hasProblems || !report.unprobed.isEmpty ? .failed : .done
        }
    }

    private static func response(_ report: NetworkReport, _ text: NetworkText, _ store: Store)
        -> CommandReport
    {
        var response = CommandReport(schema: "skep.network/2", list: "Findings", titles: [])
        let causes = report.causes
        let paths = report.checked.union(report.probed).filter { $0.from != $0.to }
            .sorted { ($0.from, $0.to) < ($1.from, $1.to) }
            .map { path -> JSONValue in
                [
                    "From": .string(store.argument(for: path.from)),
                    "To": .string(store.argument(for: path.to)),
                    "Probed": .bool(report.probed.contains(path)),
                    "Result": .string(causes[path]?.rawValue ?? "ok"),
                ]
            }
        response.facts = [
            .init(key: "Simulated", value: .bool(report.isSimulated)),
            .init(key: "Sampled", value: .bool(report.isProbeSample || report.skippedNodes > 0)),
            .init(key: "Paths", value: .array(paths)),
        ]
        response.rows = StatusCommand.rows(of: text.findings)
        return response
    }
}
