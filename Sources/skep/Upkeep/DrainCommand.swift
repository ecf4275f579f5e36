import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel

/// `skep drain`: takes a node's tasks away, safely if wanted.
struct DrainCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Take the tasks away from a node.",
        discussion: """
            Docker's own drain stops tasks before their replacements run. With --safe each replacement \
            runs first, a few at a time, and nothing begins that would leave a service, its data or the \
            managers worse off: --accept lets single risks pass.
            """
    )

    @Argument(help: "The node.")
    var name: String

    @Flag(help: "Let each replacement run before its task stops; always waits.")
    var safe = false

    @Flag(help: "Return once nothing runs on the node any more.")
    var wait = false

    @OptionGroup var manner: DrainOptions

    @Flag(name: .customLong("dry-run"), help: "Say what would come of it, and do nothing.")
    var isDryRun = false

    @Option(help: ArgumentHelp("Give up after so long.", valueName: "time"))
    var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        guard safe || isDryRun || manner.accept.isEmpty && manner.parallel == nil else {
            throw ValidationError("--accept and --parallel are about --safe")
        }
    }

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress, timeout: timeout).run { session in
            let nodes = NodeWork(session: session, progress: progress)
            let work = manner.work(nodes)
            let node = try await nodes.node(called: name)
            if isDryRun { return try await tell(of: node, work, progress) }
            guard node.spec.availability != .drain else {
                if safe || wait { try await work.waitUntilEmpty(node) }
                progress.note("\(node.displayName) is drained already")
                return .done
            }
            guard safe else {
                try await work.drainPlainly(node, waits: wait)
                progress.note(
                    wait ? "\(node.displayName) is drained" : "\(node.displayName) drains"
                )
                return .done
            }
            return try await Self.drain(node, work)
        }
    }

    /// Drains a node safely, unless something would suffer.
    static func drain(_ node: Node, _ work: DrainWork) async throws -> CommandEnd {
        let progress = work.nodes.progress
        let refused = work.refused(try await work.risks(of: node).risks)
        guard refused.isEmpty else {
            progress.warn("skep: \(node.displayName) is not drained:")
            for risk in refused { progress.warn("  \(risk.words)") }
            let kinds = DrainRisk.Kind.allCases.filter { refused.map(\.kind).contains($0) }
            let flags = kinds.map { "--accept \($0.rawValue)" }.joined(separator: " ")
            progress.warn("\(flags) drains it all the same")
            return .failed
        }
        switch try await work.drainSafely(node) {
        case .drained:
            progress.note("\(node.displayName) is drained, safely")
            return .done
        case .restored(let reasons):
            progress.warn("skep: \(node.displayName) is not drained, and everything is as it was:")
            for reason in reasons { progress.warn("  \(reason)") }
            return .failed
        case .stalled(let words):
            progress.warn("skep: \(node.displayName) is not drained, and nothing moves: \(words)")
            return .timedOut
        case .failed(let reason):
            progress.warn("skep: \(node.displayName): \(reason)")
            return .failed
        }
    }

    private func tell(
        of node: Node,
        _ work: DrainWork,
        _ progress: ProgressLine
    ) async throws -> CommandEnd {
        let (risks, forecast) = try await work.risks(of: node)
        var answer = Answer(
            schema: "skep.drain/1",
            list: "Risks",
            titles: risks.isEmpty ? [] : ["", "RISK", "WHAT WOULD SUFFER"]
        )
        let refused = work.refused(risks)
        answer.facts = [
            .init(key: "Node", value: .string(node.displayName)),
            .init(key: "IsRefused", value: .bool(!refused.isEmpty)),
        ]
        answer.rows = risks.map { risk in
            let isRefused = refused.contains(risk)
            return Answer.Row(
                name: risk.kind.rawValue,
                json: [
                    "Kind": .string(risk.kind.rawValue), "Message": .string(risk.words),
                    "IsAccepted": .bool(!isRefused),
                ],
                cells: [
                    .init(isRefused ? "✗" : "▲", isRefused ? .bad : .warning),
                    .init(risk.kind.rawValue), .init(risk.words),
                ]
            )
        }
        if let forecast {
            let verdict = WhatIfQuestion.verdict(on: forecast)
            let services = forecast.services.map { outlook in
                "\(outlook.name): \(outlook.before) running, at least \(outlook.lowest) meanwhile, "
                    + "\(outlook.after) in the end"
            }
            answer.remarks = (["a safe drain: \(verdict.words)"] + services).map { .init($0, .dim) }
        }
        try output.print(answer, after: progress)
        return refused.isEmpty ? .done : .failed
    }
}

/// How nodes are drained safely.
struct DrainOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Move so many tasks of a service at once (1).", valueName: "n"))
    var parallel: UInt64?

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Let a risk pass: capacity, constraint, data, quorum or service; may be repeated.",
            valueName: "risk"
        )
    )
    var accept: [DrainRisk.Kind] = []

    func validate() throws {
        guard parallel != 0 else { throw ValidationError("--parallel must be at least 1") }
    }

    func work(_ nodes: NodeWork) -> DrainWork {
        DrainWork(nodes: nodes, parallelism: parallel ?? 1, accepted: Set(accept))
    }
}

extension DrainRisk.Kind: ExpressibleByArgument {}
