import Basics
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

/// The command that opens a simulated cluster's published port in the browser.
enum OpenCommands {
    static let all: [Command] = [
        Command(
            "open PORT",
            "open a published port in the browser (simulated clusters)",
            arguments: [.publishedPort],
            counts: 1...1
        ) { model, call throws(PromptError) in
            try model.requireSimulation()
            return try model.openPublished(try PortPair.number(call.word(0)))
        }
    ]
}

extension ConsoleModel {
    /// Reports a published port's local address or error, if it is new or the user requested it.
    mutating func show(
        _ entry: ForwardList.Entry,
        _ state: Result<ForwardedPort, EngineError>,
        isAsked: Bool = false
    ) -> [ConsoleEffect] {
        switch state {
        case .success(let port):
            if !isAsked, case .success? = entry.state { return [] }
            let address = "http://\(port.address)"
            toast("forwarding \(address) to \(entry.name)", .success)
            return [.browse(address)]
        case .failure(let error):
            if isAsked || entry.state == nil { toast(error.message.safe, .failure) }
            return []
        }
    }
}

extension Store {
    /// The published TCP ports, each with the name of its service.
    var publishedPorts: [(port: Int, service: String)] {
        services.flatMap { service in
            (service.endpoint?.ports ?? service.spec.endpoint?.ports ?? [])
                .filter { $0.transport == .tcp && $0.publishedPort > 0 }
                .map { (Int($0.publishedPort), service.name) }
        }
    }
}
