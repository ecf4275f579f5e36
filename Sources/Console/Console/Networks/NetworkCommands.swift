import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Commands for diagnosing overlay networks.
enum NetworkCommands {
    static let all: [Command] = [
        Command(
            "lookup NAME [from TASK|SERVICE]",
            "resolve a DNS name from inside a task",
            docker: "docker container exec CONTAINER getent ahosts NAME",
            arguments: [.service, .arguments(["from"]), .task],
            counts: 1...3
        ) { model, call throws(PromptError) in
            try model.requireSimulation()
            let arguments = try NetworkArguments(
                call.arguments,
                usage: "lookup NAME [from TASK|SERVICE]"
            )
            guard arguments.own.count == 1 else { throw arguments.misuse }
            let client = try model.client(arguments.client, of: arguments.own[0])
            return model.openLookup(NameQuery(arguments.own[0], from: client))
        },
        Command(
            "request NODE:PORT|NAME[:PORT] [N] [from TASK]",
            "send N requests and see which task each one reaches",
            docker: "curl http://NODE:PORT/",
            arguments: [.endpoint, .arguments(["from", "10"]), .task, .task],
            counts: 1...4
        ) { model, call throws(PromptError) in
            let usage = "request NODE:PORT [N], or request NAME[:PORT] [N] from TASK"
            let arguments = try NetworkArguments(call.arguments, usage: usage)
            guard (1...2).contains(arguments.own.count) else { throw arguments.misuse }
            let count = try model.requestCount(arguments.own.count > 1 ? arguments.own[1] : "1")
            let target = try model.requestTarget(arguments.own[0], from: arguments.client)
            return try model.sendRequests(to: target, count: count, call: call)
        },
    ]
}

/// The arguments of a command that accepts a trailing `from TASK`.
private struct NetworkArguments {
    let own: [String]
    /// The task or service after `from`.
    let client: String?
    let misuse: PromptError

    init(_ arguments: [String], usage: String) throws(PromptError) {
        misuse = PromptError("usage: \(usage)")
        guard let index = arguments.firstIndex(of: "from") else {
            own = arguments
            client = nil
            return
        }
        guard index == arguments.count - 2, index > 0 else { throw misuse }
        own = Array(arguments[..<index])
        client = arguments[index + 1]
    }
}

extension ConsoleModel {
    /// Returns the task to send a query or request from: the named task, a service's first task,
    /// the selection, or any suitable task.
    fileprivate func client(
        _ word: String?,
        of name: String
    ) throws(PromptError) -> TaskID {
        let resolver = try resolver()
        if let word { return try resolver.client(word) }
        if let task = situation.task, task.state == .running { return task.id }
        if let service = situation.service, let task = resolver.firstTask(of: service) {
            return task.id
        }
        let service = try? resolver.service(
            name.hasPrefix("tasks.") ? String(name.dropFirst(6)) : name
        )
        if let task = resolver.anyTask(near: service) { return task.id }
        throw PromptError(
            "no suitable running task; specify one with lookup \(name) from TASK"
        )
    }

    fileprivate func requestCount(_ word: String) throws(PromptError) -> Int {
        guard let count = Int(word), count > 0 else {
            throw PromptError("invalid number of requests: \(word)")
        }
        return count
    }

    fileprivate func requestTarget(
        _ word: String,
        from client: String?
    ) throws(PromptError) -> RequestTarget {
        let resolver = try resolver()
        let (host, port) = try Self.hostAndPort(word)
        if let client { return .name(host, port: port, from: try resolver.client(client)) }
        guard let node = try resolver.nodeIfAny(host) else {
            let isService = (try? resolver.service(host)) != nil
            throw PromptError(
                isService
                    ? "\(host) is a service: use request \(word) from TASK, or send the "
                        + "request to a node's published port"
                    : "node \(host) not found"
            )
        }
        guard let port else {
            throw PromptError("missing port: use request \(host):PORT")
        }
        return .published(node: node.id, port: port)
    }

    private static func hostAndPort(
        _ word: String
    ) throws(PromptError) -> (host: String, port: UInt32?) {
        guard let colon = word.lastIndex(of: ":") else { return (word, nil) }
        let digits = word[word.index(after: colon)...]
        guard let port = UInt32(digits), (1...65_535).contains(port) else {
            throw PromptError("invalid port \(digits): must be between 1 and 65535")
        }
        return (String(word[..<colon]), port)
    }

    fileprivate mutating func sendRequests(
        to target: RequestTarget,
        count: Int,
        call: Command.Call
    ) throws(PromptError) -> [ConsoleEffect] {
        try requireSimulation()
        if settings.isReadOnly { throw PromptError("this console is read-only") }
        return openRequests(target, count: count, origin: (":" + call.line).safe)
    }
}

extension NameResolver {
    /// Resolves a task name, or a service name to its first running task.
    fileprivate func client(_ word: String) throws(PromptError) -> TaskID {
        if let service = try? service(word) {
            guard let task = firstTask(of: service) else {
                throw PromptError(
                    "service \(service.name) has no running task to use as the client"
                )
            }
            return task.id
        }
        return try task(word).id
    }

    func firstTask(of service: Service) -> SwarmTask? {
        cluster.store.tasks(of: service.id)
            .filter { $0.state == .running && $0.desiredState == .running }
            .min { ($0.slotKey, $0.id) < ($1.slotKey, $1.id) }
    }

    /// Returns a running task that shares a network with the service, or else has any network.
    fileprivate func anyTask(near service: Service?) -> SwarmTask? {
        let desired = service?.spec.task.networks.map(\.target) ?? []
        for id in cluster.serviceOrder {
            guard let other = cluster.store.service(id) else { continue }
            let networks = other.spec.task.networks.map(\.target)
            let fits =
                desired.isEmpty ? !networks.isEmpty : networks.contains { desired.contains($0) }
            if fits, let task = firstTask(of: other) { return task }
        }
        return nil
    }
}
