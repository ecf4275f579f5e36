import Basics
import SwarmModel
import SwarmStore

/// Published ports of a simulated cluster in the user's browser.
enum OpenCommands {
    static let all: [Command] = [
        Command(
            "open PORT",
            "a published port on this machine, in the browser (simulated clusters)",
            arguments: [.publishedPort],
            counts: 1...1
        ) { model, call throws(CommandRefusal) in
            try model.requireSimulation()
            return try model.openPublished(try PortPair.number(call.word(0)))
        }
    ]
}

extension ConsoleModel {
    /// Opens a published port on this machine unless it is open, and shows it.
    fileprivate mutating func openPublished(
        _ port: Int
    ) throws(CommandRefusal) -> [ConsoleEffect] {
        if past != nil { throw CommandRefusal("the past has no ports: F8 goes to the present") }
        let open = forwards.entries.first { $0.isPublished && $0.port == port }
        if let open {
            guard let state = open.state else { return [] }
            return show(open, state, isAsked: true)
        }
        let published = cluster?.store.publishedPorts ?? []
        guard let service = published.first(where: { $0.port == port })?.service else {
            throw CommandRefusal("no service publishes port \(port)")
        }
        let id = takeNodeCallID()
        forwards.add(
            .init(id: id, port: port, localPort: port, name: service.safe, isPublished: true)
        )
        refreshText()
        return [.askNodes(.open(UInt32(port)), id)]
    }

    /// Says where a published port is open, or why it is not, when that is news or was asked for.
    mutating func show(
        _ entry: ForwardList.Entry,
        _ state: Result<ForwardedPort, EngineError>,
        isAsked: Bool = false
    ) -> [ConsoleEffect] {
        switch state {
        case .success(let port):
            if !isAsked, case .success? = entry.state { return [] }
            let address = "http://\(port.address)"
            toast("\(address) leads to \(entry.name)", .success)
            return [.browse(address)]
        case .failure(let error):
            if isAsked || entry.state == nil { toast(error.message.safe, .failure) }
            return []
        }
    }
}

extension Store {
    /// The ports that services publish for TCP, each with its service's name.
    var publishedPorts: [(port: Int, service: String)] {
        services.flatMap { service in
            (service.endpoint?.ports ?? service.spec.endpoint?.ports ?? [])
                .filter { $0.transport == .tcp && $0.publishedPort > 0 }
                .map { (Int($0.publishedPort), service.name) }
        }
    }
}
