import Basics
import ClusterSession
package import SwarmModel
import SwarmStore

// Sends the user's commands to the engine.
extension EngineSession {
    package func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
        try await perform(command, options: RequestOptions())
    }

    package func perform(
        _ command: ClusterCommand,
        options: RequestOptions
    ) async throws(EngineError) -> CommandOutcome {
        try checkContact()
        defer {
            if command.rarelyReadList != .configs { schedule.expectChange() }
            // The event stream may not be open yet.
            if let list = command.rarelyReadList { schedule.reload(list, changedAt: .now) }
            nudge.yield()
        }
        switch command {
        case .removeContainer, .stopContainer, .signalContainer:
            return try await changeContainer(command)
        case .removeVolume(let name, let node, let force):
            guard node == mirror.ownNode else {
                throw .elsewhere("volume \(name)", mirror.store.node(node))
            }
            let query = force ? [(name: "force", value: "1")] : []
            let path = "/volumes/\(percentEncoded(name))"
            _ = try await change(EngineRequest(.delete, path, query: query))
            return CommandOutcome()
        case .updateConfig(let id, let version, let labels):
            // Swarm changes only the labels, and compares the version itself, so a read is not needed.
            guard let old = mirror.store.config(id)?.spec else { fallthrough }
            return try await update(
                "/configs/\(id)",
                version: version,
                query: [:],
                from: ["Name": .string(old.name), "Labels": JSONValue(old.labels)],
                to: ["Name": .string(old.name), "Labels": JSONValue(labels)]
            )
        default: return try await execute(command, options)
        }
    }

    /// Throws while the engine is unreachable, because commands would be based on stale state.
    func checkContact() throws(EngineError) {
        if let problem { throw EngineError(status: 0, message: problem) }
    }

    private func execute(
        _ command: ClusterCommand,
        _ options: RequestOptions
    ) async throws(EngineError) -> CommandOutcome {
        let plan: EngineCommand
        do { plan = try EngineCommand(command) } catch { throw .unreadable(error) }
        switch plan {
        case .impossible(let message): throw EngineError(status: 501, message: message)
        case .request(let request): return try await send(request, options)
        case .rollback(let id, let version): return try await rollBack(id, version: version)
        case .edit(let object, let version, let query, let edit):
            let (found, old) = try await spec(of: object, version: version)
            let new: JSONValue
            do { new = try command.wholeSpec(options) ?? edit(old) } catch {
                throw .unreadable(error)
            }
            return try await update(
                object,
                version: found,
                query: query,
                from: old,
                to: new,
                options: options
            )
        }
    }

    private func send(
        _ request: EngineRequest,
        from old: JSONValue? = nil,
        _ options: RequestOptions
    ) async throws(EngineError) -> CommandOutcome {
        let (withRegistryDetails, warnings) = try await withRegistryDetails(request, options)
        var outcome = Self.outcome(of: try await change(withRegistryDetails, from: old))
        outcome.warnings = warnings + outcome.warnings
        return outcome
    }

    /// Returns an object's editable spec and its version.
    ///
    /// - Throws: an error if the object's version differs from `version`.
    func spec(
        of path: String,
        version: UInt64?
    ) async throws(EngineError) -> (version: UInt64, spec: JSONValue) {
        let (found, object) = try await object(path, version: version)
        return try await placed(path, version: found, spec: object["Spec"] ?? .object([]))
    }

    /// Returns an object's JSON from the engine, and its version.
    ///
    /// - Throws: an error if the object's version differs from `version`.
    func object(
        _ path: String,
        version: UInt64?
    ) async throws(EngineError) -> (version: UInt64, object: JSONValue) {
        let bytes: [UInt8]
        do throws(EngineError) {
            bytes = try await connection.send(EngineRequest(.get, path))
        } catch {
            throw error.beforeChange
        }
        let object: JSONValue
        do { object = try JSONValue(bytes: bytes) } catch { throw .unreadable(error) }
        let found = UInt64(clamping: object["Version"]?["Index"]?.integer ?? 0)
        if let version, version != found { throw .outOfSequence }
        return (found, object)
    }

    func update(
        _ object: String,
        version: UInt64,
        query: [String: String],
        from old: JSONValue,
        to spec: JSONValue,
        options: RequestOptions = RequestOptions()
    ) async throws(EngineError) -> CommandOutcome {
        var pairs = [(name: "version", value: "\(version)")]
        pairs += query.sorted { $0.key < $1.key }.map { (name: $0.key, value: $0.value) }
        let request = EngineRequest(.post, object + "/update", query: pairs, body: spec)
        return try await send(request, from: old, options)
    }

    /// Only the engine that runs a container can remove, stop or kill it.
    private func changeContainer(
        _ command: ClusterCommand
    ) async throws(EngineError) -> CommandOutcome {
        let what = "the task's container"
        switch command {
        case .removeContainer(let id):
            let path = "/containers/\(try ownContainer(of: id, what))"
            let force = [(name: "force", value: "1")]
            _ = try await change(EngineRequest(.delete, path, query: force))
        case .stopContainer(let id, let grace):
            let path = "/containers/\(try ownContainer(of: id, what))/stop"
            let time = grace.map { [(name: "t", value: "\($0.components.seconds)")] } ?? []
            _ = try await change(EngineRequest(.post, path, query: time))
        case .signalContainer(let id, let signal):
            let path = "/containers/\(try ownContainer(of: id, what))/kill"
            let query = [(name: "signal", value: signal)]
            _ = try await change(EngineRequest(.post, path, query: query))
        default: break
        }
        return CommandOutcome()
    }

    /// Returns the container of a task that runs on the attached engine.
    ///
    /// - Throws: an error if the task runs on another node or has no container.
    func ownContainer(of id: TaskID, _ what: String) throws(EngineError) -> String {
        guard let task = mirror.store.task(id) else { throw .notFound("task", "\(id)") }
        guard let node = task.nodeID, node == mirror.ownNode else {
            throw .elsewhere(what, task.nodeID.flatMap { mirror.store.node($0) })
        }
        guard let container = task.status.container?.id else {
            throw EngineError(status: 409, message: "the task has no container yet")
        }
        return "\(container)"
    }

    private static func outcome(of bytes: [UInt8]) -> CommandOutcome {
        let response = try? JSONValue(bytes: bytes)
        var outcome = CommandOutcome(createdID: response?["ID"]?.text)
        let warnings =
            (response?["Warnings"]?.elements.compactMap(\.text) ?? [])
            + [response?["Warning"]?.text ?? ""]
        outcome.warnings = warnings.filter { !$0.isEmpty }
        return outcome
    }

    package func unlock(key: String) async throws(EngineError) {
        let body: JSONValue = ["UnlockKey": .string(key)]
        // A locked engine does not report its swarm, so send the key unless the engine is known to
        // belong to another swarm.
        do throws(EngineError) { try await pin.verify(connection.quick) } catch {
            if ClusterPin.isMismatch(error) { throw error }
        }
        _ = try await connection.unverified.send(EngineRequest(.post, "/swarm/unlock", body: body))
        schedule = ReadSchedule(now: .now)
        nudge.yield()
    }
}

extension ClusterCommand {
    fileprivate var rarelyReadList: EngineList? {
        switch self {
        case .createNetwork, .removeNetwork: .networks
        case .createSecret, .updateSecret, .removeSecret: .secrets
        case .createConfig, .updateConfig, .removeConfig: .configs
        default: nil
        }
    }
}

extension EngineError {
    fileprivate static func elsewhere(_ what: String, _ node: Node?) -> EngineError {
        let location = node.map { "on \($0.displayName)" } ?? "not on any node"
        return EngineError(
            status: 409,
            message: "\(what) is \(location): only the engine of its own node can access it"
        )
    }
}
