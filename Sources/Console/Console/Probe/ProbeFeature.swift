import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The probe that measures lost requests.
///
/// It runs until the user stops it.
struct ProbeFeature: ConsoleFeature {
    struct Run: Sendable {
        let id: NodeCallID
        let isSimulated: Bool
        var log = ProbeLog(port: 0)
    }

    private(set) var run: Run?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(let id, .probe(let result))) where id == model.probe.run?.id:
            switch result {
            case .success(let log): model.probe.run?.log = log
            case .failure(let error):
                model.probe.run = nil
                model.toast(error.message.safe, .failure)
            }
        // The log's times belong to the discarded timeline.
        case .rewound: return stop(&model)
        default: break
        }
        return []
    }

    static let command = Command(
        "probe URL|PORT|off",
        "send GET requests and plot the failures on the rollout screen; PORT is for simulated clusters",
        counts: 1...1
    ) { model, call throws(PromptError) in
        guard call.word(0) != "off" else { return stop(&model) }
        let snapshot = try model.resolver().cluster.snapshot
        guard model.replay == nil else { throw PromptError("a recording cannot be probed") }
        var address = ProbeCall.Address.url(call.word(0))
        if let port = UInt16(call.word(0)), snapshot.source.isEmbedded {
            guard snapshot.store.publishedPorts.contains(where: { $0.port == port }) else {
                throw PromptError("no service publishes port \(Int(port))")
            }
            address =
                snapshot.hasRealReplicas
                ? .url("http://localhost:\(port)/") : .simulatedPort(UInt32(port))
        }
        if case .url = address, model.isCopy {
            throw PromptError("a copy cannot probe a URL; use :probe PORT")
        }
        let effects = stop(&model)
        let run = Run(
            id: model.takeNodeCallID(),
            isSimulated: UInt16(call.word(0)) != nil && !snapshot.hasRealReplicas
        )
        model.probe.run = run
        return effects + [.askNodes(.probe(ProbeCall(address)), run.id)]
    }

    static let action = Action(
        "rollout.probe",
        "Start or stop a probe that measures lost requests",
        hint: "probe",
        keys: [.character("b")],
        in: [.rollout]
    ) { model in
        guard model.probe.run == nil else { return stop(&model) }
        // Only the user knows an address that reaches a real swarm.
        let port = model.situation.service?.endpoint?.ports.first?.publishedPort
        let isEmbedded = model.cluster?.snapshot.source.isEmbedded == true
        model.openPrompt(
            .command,
            text: "probe " + (isEmbedded ? port.map { "\($0)" } ?? "" : "http://")
        )
        return []
    }

    private static func stop(_ model: inout ConsoleModel) -> [ConsoleEffect] {
        guard let run = model.probe.run else { return [] }
        model.probe.run = nil
        model.toast("probe stopped: \(run.log.summary)", .information)
        return [.stopAsking(run.id)]
    }
}
