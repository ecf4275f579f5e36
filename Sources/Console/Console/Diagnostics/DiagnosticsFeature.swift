import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel

/// The pages that ask the nodes' engines about overlay networks and about a lost quorum.
struct DiagnosticsFeature: ConsoleFeature {
    enum Topic: Hashable, Sendable { case network, managers }

    private var call: NodeCallID?
    private var topic = Topic.network
    private var reply: NodeReply?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(let id, let reply)) where id == model.diagnostics.call:
            (model.diagnostics.call, model.diagnostics.reply) = (nil, reply)
            model.refreshText()
        case .sync:
            guard let call = model.diagnostics.call else { break }
            let isOpen = model.pages.path.contains { page in
                if case .text(let text) = page.body, case .diagnostics = text.content {
                    true
                } else {
                    false
                }
            }
            guard !isOpen else { break }
            model.diagnostics.call = nil
            return [.stopAsking(call)]
        default: break
        }
        return []
    }

    static let commands: [Command] = [
        Command(
            "network check [NETWORK [IMAGE]]",
            "check service discovery and subnets; --probe also sends packets from temporary containers",
            aliases: ["netcheck"],
            arguments: [.network, .text],
            flags: ["--probe"],
            counts: 0...2
        ) { model, call throws(PromptError) in
            let resolver = try model.resolver()
            var request = NetworkCall()
            if let name = call.arguments.first { request.network = try resolver.network(name).id }
            if call.arguments.count > 1, call.flags.isEmpty { return try model.runSubcommand(call) }
            if call.flags.contains("--probe") {
                request.probeImage = call.arguments.dropFirst().first ?? NetworkCall.defaultImage
            }
            return try open(.network, .network(request), in: &model)
        },
        Command(
            "recover [--force-new-cluster NODE]",
            "ask each manager for its state, and list the ways to restore the quorum",
            arguments: [.arguments(["--force-new-cluster"]), .node],
            counts: 0...8,
            takesOptions: true
        ) { model, call throws(PromptError) in
            try call.arguments.isEmpty
                ? open(.managers, .managers, in: &model)
                : model.runSubcommand(call, title: "Recover the quorum")
        },
    ]

    private static func open(_ topic: Topic, _ call: NodeCall, in model: inout ConsoleModel)
        throws(PromptError) -> [ConsoleEffect]
    {
        guard model.replay == nil else {
            throw PromptError("a recording has no engines to connect to")
        }
        let stop = model.diagnostics.call.map { [ConsoleEffect.stopAsking($0)] } ?? []
        let id = model.takeNodeCallID()
        model.diagnostics = DiagnosticsFeature(call: id, topic: topic)
        let effects = model.openText(.diagnostics(topic))
        model.refreshText()
        return stop + effects + [.askNodes(call, id)]
    }

    /// Returns the lines of a page, or `nil` if another page has replaced its result.
    func lines(about topic: Topic, _ cluster: ClusterState, width: Int) -> [Line]? {
        guard topic == self.topic else { return nil }
        return switch reply {
        case .network(.success(let report)):
            NetworkText(report, store: cluster.store).lines(width: width)
        case .network(.failure(let error)): Line(error.message.safe, .bad).wrapped(toWidth: width)
        case .managers(let plan):
            RecoveryText(plan, store: cluster.store).lines(width: width)
                + (plan.isHealthy
                    ? []
                    : Line("In this console, type :recover instead of skep recover.", .accent)
                        .wrapped(toWidth: width))
        default: [Line("connecting to the nodes …", .dim)]
        }
    }
}
