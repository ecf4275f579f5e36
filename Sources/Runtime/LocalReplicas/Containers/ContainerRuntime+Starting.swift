import Basics
import EngineClient
import Replicas
import SwarmModel

// Creates containers and the images, networks and volumes that they need.
extension ContainerRuntime {
    func create(_ replica: Replica) async throws(EngineError) {
        let plan = plan(of: replica)
        guard let image = ImageReference(replica.container.image) else {
            throw EngineError(status: 400, message: "invalid reference format")
        }
        guard try await engine.find("/images/\(replica.container.image)/json") != nil else {
            return pull(image, named: replica.container.image, for: replica.task)
        }
        try await makeShared(for: plan)
        let request = plan.request(filesIn: files(of: replica.task) ?? "")
        try await starts.take { [self] () throws(EngineError) in
            try await furnish(replica)
            try await engine.call(.post, "/containers/create", [("name", plan.name)], body: request)
        }
        look(at: replica.task)
    }

    func start(_ replica: Replica, joined: Set<String>) async throws(EngineError) {
        let plan = plan(of: replica)
        try await starts.take { [self] () throws(EngineError) in
            // The replica's desired state may have changed while this call was queued.
            guard await isToRun(replica.task) else { return }
            // A reboot deletes the in-memory files of a container that was already created.
            try await furnish(replica)
            for bridge in plan.bridges.dropFirst() where !joined.contains(bridge.name) {
                let body: JSONValue = [
                    "Container": .string(plan.name), "EndpointConfig": bridge.endpoint,
                ]
                try await engine.call(.post, "/networks/\(bridge.name)/connect", body: body)
            }
            try await engine.call(.post, "/containers/\(plan.name)/start")
        }
        look(at: replica.task)
    }

    private func isToRun(_ task: TaskID) -> Bool { localReplicas[task]?.request?.goal == .running }

    // MARK: - Images

    /// Pulls an image once for all tasks that need it.
    ///
    /// The pull runs in the background, so that a replica that waits for it can still be stopped.
    private func pull(_ image: ImageReference, named name: String, for task: TaskID) {
        if pulls[name] == nil {
            let work = Task {
                let failure = await failureOfPulling(image, named: name)
                for task in pulls.removeValue(forKey: name)?.tasks ?? [] {
                    if let failure { refuse(task, failure) } else { look(at: task) }
                }
            }
            pulls[name] = (work, [])
        }
        pulls[name]?.tasks.insert(task)
    }

    private func failureOfPulling(_ image: ImageReference, named name: String) async -> String? {
        do {
            let login = try await logins.credentials(for: image).credentials
            try await engine.connection.pull(image, as: login) { _ in }
            return try await engine.find("/images/\(name)/json") == nil
                ? "No such image: \(name)" : nil
        } catch {
            return "No such image: \(name): \(error.message)"
        }
    }

    // MARK: - Networks and volumes

    private func makeShared(for plan: ContainerPlan) async throws(EngineError) {
        try await shared.take { [engine] () throws(EngineError) in
            for bridge in plan.bridges { try await engine.make(bridge) }
            for mount in plan.mounts where mount.kind == .volume && !mount.source.isEmpty {
                let body: JSONValue = [
                    "Name": .string(mount.source), "Labels": JSONValue(mount.volumeLabels),
                    "Driver": .string(mount.volumeDriver?.name ?? ""),
                    "DriverOpts": JSONValue(mount.volumeDriver?.options ?? [:]),
                ]
                try await engine.call(.post, "/volumes/create", body: body)
            }
        }
    }

    /// Removes unused bridges, because an engine has address ranges for only about 30.
    func removeIfUnused(_ bridges: Set<String>) async {
        for name in bridges where name.hasPrefix(engine.mark) {
            // A bridge stays if one of the user's own containers is connected to it.
            try? await shared.take { [self] () throws(EngineError) in
                if await !isUsed(name) { try await engine.call(.delete, "/networks/\(name)") }
            }
        }
    }

    private func isUsed(_ bridge: String) -> Bool {
        localReplicas.values.contains { $0.bridges.contains(bridge) }
    }
}
