package import Basics
package import ContainerShell
package import SwarmModel

// The lifecycle of a container.
extension MachineEngine {
    /// Checks that a container can be started now.
    ///
    /// - Returns: whether the container is already running, which is not an error.
    package func runsAlready(_ id: ContainerID) throws(EngineError) -> Bool {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        if container.run.phase == .paused {
            throw .conflict("cannot start a paused container, try unpause instead")
        }
        return container.run.phase == .running
    }

    /// Sets up a container's networks, ports and mounts, and records that its process is starting.
    ///
    /// - Parameters:
    ///   - id: the container's ID.
    ///   - slots: the container's attachments to swarm networks.
    ///   - taken: the host ports that the swarm publishes.
    ///   - now: the current time.
    /// - Throws: Docker's errors. The container is then unchanged except for its recorded error.
    package mutating func begin(
        _ id: ContainerID,
        _ slots: [SwarmSlot] = [],
        taken: Set<Int> = [],
        at now: WallTime
    ) throws(EngineError) {
        guard let before = containers[id] else { throw .noContainer("\(id)") }
        do throws(EngineError) {
            try checkShared(before)
            try connect(id, slots, at: now)
            let ports = try published(of: before, taken)
            containers[id]?.ports = ports
        } catch {
            containers[id] = before
            containers[id]?.run.error = error.message
            containers[id]?.run.exitCode = 128
            throw error
        }
        layMounts(id, at: now)
        writeEngineFiles(id, at: now)
        containers[id]?.run.phase = .running
        containers[id]?.run.startedAt = now
        containers[id]?.run.exitCode = 0
        containers[id]?.run.error = ""
        containers[id]?.run.isStopped = false
        containers[id]?.run.process = Int32(truncatingIfNeeded: 2_000 + random.next() % 30_000)
        let check = HealthCheckRule(before.config["Healthcheck"])
        containers[id]?.health = check == nil ? nil : HealthRecord()
        note("start", of: id, at: now)
    }

    /// Records that a process failed to start.
    package mutating func failed(
        _ id: ContainerID,
        _ code: Int32,
        _ message: String,
        at now: WallTime
    ) {
        release(id, at: now)
        containers[id]?.run.phase = .created
        containers[id]?.run.exitCode = code
        containers[id]?.run.error = message
        containers[id]?.run.process = 0
    }

    /// Records that a container's process has exited.
    ///
    /// - Returns: the delay until its restart, or `nil` if it is not restarted.
    package mutating func ended(_ id: ContainerID, _ code: Int32, at now: WallTime) -> Duration? {
        guard let container = containers[id], container.isRunning else { return nil }
        mountOut(id)
        note("die", of: id, ["exitCode": "\(code)"], at: now)
        release(id, at: now)
        var run = container.run
        run.phase = .exited
        run.exitCode = code
        run.endedAt = now
        run.process = 0
        let isDesired = !run.isStopped && container.restartPolicy.restarts(run)
        if isDesired {
            let time = now - (run.startedAt ?? now)
            run.delay = StandaloneRestartPolicy.delay(after: run.delay, ranFor: time)
            run.phase = .restarting
            run.restarts += 1
        }
        containers[id]?.run = run
        return isDesired ? run.delay : nil
    }

    /// Records an engine restart.
    ///
    /// Containers that were running stopped with the machine.
    ///
    /// - Returns: the containers that their restart policies start again, oldest first.
    package mutating func cameUp(at now: WallTime) -> [ContainerID] {
        var desired: [ContainerID] = []
        for container in listed.reversed() {
            let id = container.id
            if container.isRunning || container.run.phase == .restarting {
                release(id, at: now)
                containers[id]?.run.phase = .exited
                containers[id]?.run.exitCode = container.isRunning ? 255 : container.run.exitCode
                containers[id]?.run.endedAt = container.run.endedAt.map { max($0, now) } ?? now
                containers[id]?.run.process = 0
            }
            if container.removesItself, container.run.startedAt != nil {
                containers[id] = nil
                continue
            }
            guard let run = containers[id]?.run, run.startedAt != nil else { continue }
            // `always` restarts even a container that a user stopped, but `unless-stopped` does
            // not.
            if container.restartPolicy.restarts(run) { desired.append(id) }
        }
        return desired
    }

    /// Releases a container's addresses and ports.
    private mutating func release(_ id: ContainerID, at now: WallTime) {
        guard let endpoints = containers[id]?.endpoints else { return }
        for (index, endpoint) in endpoints.enumerated() where !endpoint.id.isEmpty {
            reportMoves("disconnect", id, endpoint, at: now)
            containers[id]?.endpoints[index].release()
        }
        containers[id]?.ports = []
    }

    /// Returns a running container's attachments to swarm networks.
    package func attachments(of id: ContainerID) -> [TaskID] {
        (containers[id]?.endpoints ?? []).compactMap(\.attachment)
    }

    // MARK: - While running

    /// - Throws: 409 if the container is not running or is already paused.
    package mutating func pause(_ id: ContainerID, _ isOn: Bool, at now: WallTime)
        throws(EngineError)
    {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        guard container.isRunning else { throw .notRunning(id) }
        if isOn, container.run.phase == .paused {
            throw .conflict("Container \(id) is already paused")
        }
        if !isOn, container.run.phase == .running {
            throw EngineError(status: 500, message: "Container \(id) is not paused")
        }
        containers[id]?.run.phase = isOn ? .paused : .running
        note(isOn ? "pause" : "unpause", of: id, at: now)
    }

    /// Records that a user stopped the container, so that its policy does not restart it.
    package mutating func noteStop(_ id: ContainerID) {
        containers[id]?.run.isStopped = true
        noteLostRestart(id)
    }

    /// Records that a container's pending restart was canceled.
    package mutating func noteLostRestart(_ id: ContainerID) {
        if containers[id]?.run.phase == .restarting { containers[id]?.run.phase = .exited }
    }

    package mutating func write(
        _ bytes: [UInt8],
        isError: Bool,
        by id: ContainerID,
        at now: WallTime
    ) {
        containers[id]?.output.append(bytes, isError: isError, at: now)
    }

    /// Records the result of a health check.
    package mutating func record(_ probe: HealthRecord.Probe, of id: ContainerID) {
        guard let container = containers[id], container.run.phase == .running,
            let check = HealthCheckRule(container.config["Healthcheck"]),
            var health = container.health
        else { return }
        let before = health.status
        health.record(probe, check, startedAt: container.run.startedAt ?? probe.start)
        containers[id]?.health = health
        if before != health.status {
            note("health_status: \(health.status)", of: id, at: probe.end)
        }
    }

    /// Lets the caller change a container's files, including its mounts.
    ///
    /// - Returns: the result of `change`, or `nil` if the container no longer exists.
    package mutating func withFiles<Result, Failure: Error>(
        of id: ContainerID,
        _ change: (inout FileTree) throws(Failure) -> Result
    ) throws(Failure) -> Result? {
        mountIn(id)
        defer { mountOut(id) }
        guard let index = containers.index(forKey: id) else { return nil }
        // Change the tree in place to avoid a copy on write.
        return try change(&containers.values[index].files)
    }

    // MARK: - Rename, update and remove

    package mutating func rename(
        _ id: ContainerID,
        to requested: String,
        at now: WallTime
    ) throws(EngineError) {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        let name = requested.hasPrefix("/") ? String(requested.dropFirst()) : requested
        if name.isEmpty { throw .wrong("Neither old nor new names may be empty") }
        if name == container.name {
            throw .wrong("Renaming a container with the same name as its current name")
        }
        do throws(EngineError) {
            let free = try freeName(name)
            containers[id]?.name = free
        } catch {
            throw EngineError(
                status: error.status,
                message: "Error when allocating new name: " + error.message
            )
        }
        note("rename", of: id, ["oldName": "/" + container.name], at: now)
    }

    /// Changes limits and the restart policy, as `docker update` does.
    package mutating func update(
        _ id: ContainerID,
        _ body: JSONValue,
        at now: WallTime
    ) throws(EngineError) {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        var host = container.host
        for member in body.members where !member.value.isVoid && member.value != 0 {
            guard member.key != "RestartPolicy" else { continue }
            host[member.key] = member.value
        }
        if let policy = body["RestartPolicy"], !(policy["Name"]?.isVoid ?? true) {
            try StandaloneRestartPolicy.check(policy)
            if container.removesItself {
                throw .conflict(
                    "Restart policy cannot be updated because AutoRemove is enabled for the container"
                )
            }
            host["RestartPolicy"] = policy.filling(["Name": "no", "MaximumRetryCount": 0])
        }
        containers[id]?.host = host
        note("update", of: id, at: now)
    }

    /// Removes a stopped container.
    ///
    /// - Throws: 409 if the container is running.
    package mutating func remove(
        _ id: ContainerID,
        withVolumes: Bool,
        at now: WallTime
    ) throws(EngineError) {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        if container.run.phase == .paused {
            throw .conflict(
                "You cannot remove a paused container \(id). Unpause and then stop the container "
                    + "before attempting removal or force remove"
            )
        }
        if container.isRunning || container.run.phase == .restarting {
            throw .conflict(
                "You cannot remove a \(container.run.phase.rawValue) container \(id). Stop the "
                    + "container before attempting removal or force remove"
            )
        }
        containers[id] = nil
        for other in containers.values {
            let links = other.host.texts("Links").filter { !$0.hasPrefix("/\(container.name):") }
            if links.count != other.host.texts("Links").count {
                containers[other.id]?.host["Links"] = JSONValue(links)
            }
        }
        if withVolumes {
            for mount in container.mounts where mount.isAnonymous {
                try? removeVolume(mount.name, at: now)
            }
        }
        report("destroy", of: container, at: now)
    }

    /// Removes stopped containers.
    ///
    /// - Returns: the removed containers and the total bytes that they had written.
    package mutating func pruneContainers(
        _ isDesired: (StandaloneContainer) -> Bool,
        at now: WallTime
    ) -> (removed: [ContainerID], size: Int) {
        var (removed, size): ([ContainerID], Int) = ([], 0)
        for container in listed where isDesired(container) {
            let written = container.writtenSize
            guard (try? remove(container.id, withVolumes: false, at: now)) != nil else { continue }
            removed.append(container.id)
            size += written
        }
        return (removed, size)
    }

    /// Removes the link named `PARENT/ALIAS`.
    package mutating func removeLink(_ reference: String) throws(EngineError) {
        let parts = reference.split(separator: "/").map(String.init)
        guard parts.count == 2 else {
            throw EngineError(
                status: 500,
                message: "Conflict, cannot remove the default link name of the container"
            )
        }
        guard let parent = try find(parts[0]) else {
            throw EngineError(
                status: 500,
                message: "Cannot get parent /\(parts[0]) for link name /\(reference)"
            )
        }
        let links = parent.host.texts("Links").filter {
            !$0.hasSuffix("/" + parts[1]) && !$0.hasSuffix(":" + parts[1])
        }
        containers[parent.id]?.host["Links"] = JSONValue(links)
    }
}
