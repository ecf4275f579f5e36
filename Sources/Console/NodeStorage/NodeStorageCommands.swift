import Basics
import Cells
import SwarmModel
import SwarmStore

/// Commands about images, volumes and disks of the nodes.
enum NodeStorageCommands {
    static let all: [Command] = [
        Command(
            "disks [NODE]",
            "images, volumes and free space of all nodes, or of one",
            docker: "docker system df",
            arguments: [.node],
            counts: 0...1
        ) { model, call throws(CommandRefusal) in
            guard let name = call.words.first else {
                return model.openText(.storage(.disks(nil)))
            }
            return model.openText(.storage(.disks(try model.resolver().node(name).id)))
        },
        Command(
            "pull [IMAGE [SERVICE]]",
            "have the nodes that may run it pull an image, before an update; shows one begun",
            docker: "docker pull IMAGE",
            arguments: [.image, .service],
            counts: 0...2
        ) { model, call throws(CommandRefusal) in
            if call.words.isEmpty || model.storage.pull?.run.isOver == false {
                guard model.storage.pull != nil else {
                    throw CommandRefusal("usage: pull IMAGE [SERVICE]")
                }
                return model.openText(.storage(.pull))
            }
            let resolver = try model.resolver()
            let service: Service? =
                call.words.count > 1 ? try resolver.service(call.word(1)) : nil
            let order = try PullOrder(call.word(0), for: service, in: resolver.cluster.store)
            return try model.ask(.storage(.pull(order)), call: call)
        },
        Command(
            "prune [VOLUME …]",
            "remove what nobody needs from all nodes, after showing it; volumes by name only",
            docker: "docker system prune --all",
            arguments: [.volume],
            counts: 0...20
        ) { model, call throws(CommandRefusal) in
            if model.storage.prune?.phase == .working { return model.openText(.storage(.prune)) }
            if let reason = model.situation.standstill(needsQuorum: false) {
                throw CommandRefusal(reason)
            }
            return model.beginPrune(volumes: call.words)
        },
    ]
}

/// Keys of the pages about them.
enum NodeStorageActions {
    static let all: [Action] = [
        Action(
            "disks.stop",
            "Stop a pull or a prune: nodes that have not begun do not begin",
            hint: "stop",
            keys: [.character("x")],
            in: [.disks],
            refusal: { $0.isStorageAtWork ? nil : "nothing is under way" }
        ) { $0.stopStorageWork() }
    ]
}
