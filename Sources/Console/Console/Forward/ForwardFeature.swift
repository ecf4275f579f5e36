import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

/// The forwarded ports.
struct ForwardFeature: ConsoleFeature {
    fileprivate(set) var list = ForwardList()

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(let id, .forward(let result))): return model.handle(id, result)
        default: break
        }
        return []
    }
}

extension ConsoleModel {
    /// Forwards a local port to a task's container and opens the list of forwarded ports.
    mutating func open(
        _ forward: PortForward,
        of task: TaskChoice
    ) throws(PromptError) -> [ConsoleEffect] {
        if history.past != nil {
            throw PromptError(
                "cannot forward ports while you rewind: press F8 to return to the present"
            )
        }
        let taken = forwards.list.entries.first { entry in
            guard let port = forward.localPort else { return false }
            return (try? entry.state?.get())?.localPort == port
        }
        if let taken, let port = forward.localPort {
            throw PromptError("local port \(port) is already forwarded to \(taken.name)")
        }
        let id = takeNodeCallID()
        forwards.list.add(
            .init(
                id: id,
                port: forward.port,
                localPort: forward.localPort,
                name: task.name.safe
            )
        )
        return openText(.forwards) + [.askNodes(.forward(forward), id)]
    }

    fileprivate mutating func handle(
        _ id: NodeCallID,
        _ result: Result<ForwardedPort, EngineError>
    ) -> [ConsoleEffect] {
        guard let entry = forwards.list[id] else { return [] }
        forwards.list.set(result, of: id)
        refreshText()
        if entry.isPublished { return show(entry, result) }
        if entry.state == nil { report(entry, result) }
        return []
    }

    private mutating func report(
        _ entry: ForwardList.Entry,
        _ result: Result<ForwardedPort, EngineError>
    ) {
        let port = entry.port
        switch result {
        case .success(let open):
            toast("forwarding \(open.address) to \(entry.name):\(port)", .success)
        case .failure(let error): toast("\(entry.name):\(port): \(error.message)", .failure)
        }
    }

    /// The selected entry in the list of forwarded ports.
    private var chosenForward: ForwardList.Entry? {
        guard case .text(let page) = pages.top.body, page.content == .forwards,
            let index = page.cursor, forwards.list.entries.indices.contains(index)
        else { return nil }
        return forwards.list.entries[index]
    }

    mutating func closeForward() -> [ConsoleEffect] {
        guard let entry = chosenForward else { return [] }
        forwards.list.remove(entry.id)
        refreshText()
        return [.stopAsking(entry.id)]
    }

    mutating func copyForward() -> [ConsoleEffect] {
        guard let address = chosenForward?.address else { return [] }
        toast("copied \(address)", .information)
        return [.copy(address)]
    }

    /// Forwards a published port if it is not forwarded yet, and opens it in the browser.
    mutating func openPublished(
        _ port: Int
    ) throws(PromptError) -> [ConsoleEffect] {
        if history.past != nil {
            throw PromptError(
                "cannot forward ports while you rewind: press F8 to return to the present"
            )
        }
        let open = forwards.list.entries.first { $0.isPublished && $0.port == port }
        if let open {
            guard let state = open.state else { return [] }
            return show(open, state, isAsked: true)
        }
        let published = cluster?.store.publishedPorts ?? []
        guard let service = published.first(where: { $0.port == port })?.service else {
            throw PromptError("no service publishes port \(port)")
        }
        let id = takeNodeCallID()
        forwards.list.add(
            .init(id: id, port: port, localPort: port, name: service.safe, isPublished: true)
        )
        refreshText()
        return [.askNodes(.open(UInt32(port)), id)]
    }
}

/// Key bindings for port forwarding.
enum ForwardActions {
    static let all: [Action] = [
        Action(
            "task.forward",
            "Forward a local port to the task",
            keys: [.character("f")],
            in: [.tasks],
            rejection: { $0.whyNoTask },
            perform: { model in
                guard let task = model.situation.task, let cluster = model.cluster else {
                    return []
                }
                let isCurrent =
                    cluster.store.currentTask(of: task.serviceID, in: task.slotKey)?.id == task.id
                let name = isCurrent && task.slot > 0 ? task.rowName : task.id.description
                model.openPrompt(.command, text: "forward \(name) ")
                return []
            }
        ),
        Action(
            "forward.close",
            "Stop forwarding the port",
            hint: "close",
            keys: [.control("d")],
            in: [.forwards]
        ) { $0.closeForward() },
        Action(
            "forward.copy",
            "Copy the address",
            hint: "copy",
            keys: [.enter],
            in: [.forwards]
        ) { $0.copyForward() },
    ]
}

/// Commands for port forwarding.
enum ForwardCommands {
    static let all: [Command] = [
        Command(
            "port-forward [TASK PORT [LOCALPORT]]",
            "forward a local port to a task's container, or list the forwarded ports",
            aliases: ["forward", "forwards"],
            arguments: [.task, .text, .text],
            counts: 0...3
        ) { model, call throws(PromptError) in
            guard !call.arguments.isEmpty else { return model.openText(.forwards) }
            let task = try TaskChoice(call.word(0), model.resolver())
            guard call.arguments.count > 1 else {
                throw PromptError("missing port: use forward \(call.word(0)) PORT")
            }
            let pair = try PortPair(call.word(1))
            var local = pair.localPort
            if call.arguments.count > 2 { local = try PortPair.number(call.word(2)) }
            let forward = PortForward(task: task.id, port: pair.port, localPort: local)
            return try model.open(forward, of: task)
        }
    ]
}
