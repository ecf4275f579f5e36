import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

/// Commands for the images, volumes and disks of nodes.
enum NodeStorageCommands {
    static let all: [Command] = [
        Command(
            "disks [NODE]",
            "show the images, volumes and free space of all nodes or one node",
            docker: "docker system df",
            arguments: [.node],
            counts: 0...1
        ) { model, call throws(PromptError) in
            guard let name = call.arguments.first else {
                return model.openText(.storage(.disks(nil)))
            }
            return model.openText(.storage(.disks(try model.resolver().node(name).id)))
        },
        Command(
            "pull [IMAGE [SERVICE]]",
            "pull an image on all eligible nodes before an update, or show progress",
            docker: "docker pull IMAGE",
            arguments: [.image, .service],
            counts: 0...2
        ) { model, call throws(PromptError) in
            if call.arguments.isEmpty || model.storage.memory.isPulling {
                guard model.storage.memory.pull != nil else {
                    throw PromptError("usage: pull IMAGE [SERVICE]")
                }
                return model.openText(.storage(.pull))
            }
            let resolver = try model.resolver()
            let service: Service? =
                call.arguments.count > 1 ? try resolver.service(call.word(1)) : nil
            let imagePull = try ImagePullRequest(
                call.word(0),
                for: service,
                in: resolver.cluster.store
            )
            return try model.ask(.storage(.pull(imagePull)), call: call)
        },
        Command(
            "prune [VOLUME …]",
            "review and remove unused data on all nodes; volumes are removed only by name",
            docker: "docker system prune --all",
            arguments: [.volume],
            counts: 0...20
        ) { model, call throws(PromptError) in
            if model.storage.memory.prune?.phase == .working {
                return model.openText(.storage(.prune))
            }
            if let reason = model.situation.stallReason(needsQuorum: false) {
                throw PromptError(reason)
            }
            return model.beginPrune(volumes: call.arguments)
        },
    ]
}

/// Key bindings for the storage pages.
enum NodeStorageActions {
    static let all: [Action] = [
        Action(
            "disks.stop",
            "Stop the pull or prune on nodes that have not started",
            hint: "stop",
            keys: [.character("x")],
            in: [.disks],
            rejection: { $0.isStorageAtWork ? nil : "no pull or prune is in progress" }
        ) { $0.stopStorageWork() }
    ]
}
