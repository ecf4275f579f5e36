import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// Polling.
extension EngineSession {
    func readAgainAndAgain() async {
        while !Task.isCancelled {
            rounds += 1
            let alarm = Task { [nudge, schedule] in
                // A canceled timer must not fire, or it would cancel the next timer in an endless
                // loop.
                guard
                    (try? await Task.sleep(until: schedule.next, clock: .continuous)) != nil
                else { return }
                nudge.yield()
            }
            for await _ in nudges { break }
            alarm.cancel()
            guard !Task.isCancelled else { return }
            await readWhatIsDue()
        }
    }

    func readWhatIsDue() async {
        let generation = generation
        if failure != nil { await greetAgain() }
        var differs = false
        let reads = schedule.due(at: .now)
        // Each write of a large deployment wakes this loop, also during a pause.
        if reads.isEmpty, hasLoaded { return }
        let listsNodes = !hasLoaded || reads.contains(.list(.nodes))
        let batch = await responsesOverSlowLink(to: reads)
        var next: Task<Response, Never>?
        defer { next?.cancel() }
        for (index, read) in reads.enumerated() {
            let response =
                if let batch { batch[index] } else if let next { await next.value } else {
                    await response(to: read)
                }
            let start = response.start
            next = nil
            // At startup, let the engine prepare the next list while this one is decoded.
            if !hasLoaded, batch == nil, case .success = response.result, index + 1 < reads.count {
                next = Task { await self.response(to: reads[index + 1]) }
            }
            do throws(EngineError) {
                let bytes = try bytes(of: response.result, to: read)
                let difference = try await merge(
                    bytes,
                    of: read,
                    from: generation,
                    isVerified: batch != nil
                )
                guard generation == self.generation else { return }
                let took = batch == nil ? .now - start : response.took
                readTimes.record(read, at: response.engineTime, changed: difference.services)
                // The tasks of a batch were requested after its services, and so show their changes.
                let seen = batch == nil ? .now : start
                for service in difference.services { schedule.touch(service, at: seen) }
                record(difference, of: read, at: start, took: took)
                if hasLoaded {
                    schedule.rest(after: read, bytes: bytes.count, took: took, at: .now)
                }
                differs = differs || difference.isThere
            } catch {
                guard generation == self.generation, !isClosed else { return }
                if error.status != 0, read == .list(.volumes) || read == .list(.containers) {
                    // An authorization proxy may deny these lists. Show the swarm without them.
                    schedule.wasRead(read, at: start, took: .zero, differs: false)
                    continue
                }
                if error.status == 404, !read.isList {
                    // A requested object no longer exists, so reload the lists.
                    schedule.wasRead(read, at: start, took: .zero, differs: true)
                    schedule.readEverything()
                    continue
                }
                fail(error)
                return
            }
        }
        if !hasLoaded, schedule.failures == 0 { (hasLoaded, differs) = (true, true) }
        if hasLoaded, differs, listsNodes { rememberManagers() }
        if differs || reads.contains(where: \.isAboutTasks) {
            let observed = readTimes.oldest
            let restarted = schedule.polled.filter { mirror.hasRecentRestart($0, at: observed) }
            schedule.settle(restless: mirror.restless.union(restarted), orphans: mirror.orphans)
        }
        if differs { schedule.watch(quick: mirror.quick) }
        readTimes.keep(schedule.polled)
        // A canary advances only when a later read has found no change.
        if differs || listsNodes || reads.contains(where: \.isAboutTasks) {
            publisher.publish(current)
        }
    }

    /// Renegotiates the API version, which may have changed if the engine restarted.
    private func greetAgain() async {
        let generation = generation
        var connection = connection
        guard (try? await connection.negotiate()) != nil, generation == self.generation else {
            return
        }
        connection.writeGate = self.connection.writeGate
        self.connection = connection
    }

    /// Rereads the engine's node and clock, which may have changed while it was unreachable.
    private func readStatus() async {
        let generation = generation
        guard let status = try? await EngineStatus(of: connection),
            generation == self.generation
        else { return }
        take(status)
        publisher.publish(current)
    }

    /// Rereads what a simulated engine has no event for: its clock, which can run fast, and whether
    /// it can save its cluster.
    private func readSimulatedStatus() async {
        guard let status = try? await EngineStatus(of: connection.unverified) else { return }
        let before = now
        if let reading = status.clock { clock.hear(of: reading.time, at: reading.responded) }
        guard status.storageFailure != storageFailure || now - before > .seconds(1) else { return }
        storageFailure = status.storageFailure
        publisher.publish(current)
    }

    private func record(
        _ difference: EngineMirror.Difference,
        of read: EngineRead,
        at start: ContinuousClock.Instant,
        took: Duration
    ) {
        schedule.wasRead(read, at: start, took: took, differs: difference.isThere)
        if difference.isThere, hasLoaded, read == .list(.services) {
            // A denied list is derived from the services.
            for list in deniedLists.intersection([.secrets, .configs]) {
                schedule.reload(list, changedAt: .now)
            }
        }
        if difference.isAnnounced, schedule.sawChange(at: .now) { listenAgain() }
        lastContact = Self.wallNow
        if isSimulated, hasLoaded, read == .list(.cluster) { Task { await readSimulatedStatus() } }
        guard failure != nil else { return }
        failure = nil
        endLeaderCheck()
        rescue?.cancel()
        rescue = nil
        // Reload everything, because changes were missed during the outage.
        schedule.readEverything()
        publisher.publish(current)
        Task { await readStatus() }
    }

    private struct Response: Sendable {
        let start: ContinuousClock.Instant
        let engineTime: Moment
        let took: Duration
        var result: Result<[UInt8], EngineError>
    }

    private func response(to read: EngineRead) async -> Response {
        let (start, time) = (ContinuousClock.now, now)
        let result: Result<[UInt8], EngineError>
        do { result = .success(try await ask(read)) } catch { result = .failure(error) }
        return Response(start: start, engineTime: time, took: .now - start, result: result)
    }

    /// Sends the requests together and then verifies the swarm once, or returns `nil` on a fast link.
    private func responsesOverSlowLink(to reads: [EngineRead]) async -> [Response]? {
        guard reads.count > 1 else { return nil }
        if let responses = await pipelinedResponses(to: reads) { return responses }
        let limit = connection.concurrentRequests
        guard limit > 1 else { return nil }
        var responses: [Response] = []
        while responses.count < reads.count {
            // Tasks are read after their services.
            let rest = reads[responses.count...].prefix(limit)
            let group = rest.prefix { $0.isAboutTasks == rest.first?.isAboutTasks }
            let requests = group.map { read in Task { await response(to: read) } }
            for request in requests { responses.append(await request.value) }
        }
        do throws(EngineError) {
            try pin.verify(try await ask(.list(.cluster)), from: connection.target.address)
        } catch {
            responses[0].result = .failure(error)
            return responses.map { _ in responses[0] }
        }
        return responses
    }

    /// Returns `nil` if the requests must be sent separately, which also reports any error.
    private func pipelinedResponses(to reads: [EngineRead]) async -> [Response]? {
        guard connection.pipelines, failure == nil, deniedLists.isEmpty else { return nil }
        let (start, time) = (ContinuousClock.now, now)
        let watch = watchForSilence(reads.contains(.list(.tasks)) ? timeout * 4 : timeout)
        defer { watch.cancel() }
        requestCount += reads.count + 1
        if reads.contains(.list(.tasks)) { fullListings += 1 }
        return await verifiedResponses(to: reads.map(\.request))?.map {
            Response(start: start, engineTime: time, took: .now - start, result: .success($0))
        }
    }

    /// Returns the body of a response, or a substitute for a list that a socket proxy denies.
    private func bytes(of result: Result<[UInt8], EngineError>, to read: EngineRead)
        throws(EngineError) -> [UInt8]
    {
        guard case .list(let list) = read else { return try result.get() }
        guard case .failure(let error) = result, error.status == 403,
            let standIn = list.standIn(in: mirror.store)
        else {
            let bytes = try result.get()
            deniedLists.remove(list)
            return bytes
        }
        deniedLists.insert(list)
        return Array(((try? OrderedJSON.compact(standIn)) ?? "[]").utf8)
    }

    /// Merges a response into the cached state, decoding it off the actor so that other callers are
    /// not blocked.
    private func merge(
        _ bytes: [UInt8],
        of read: EngineRead,
        from generation: Int,
        isVerified: Bool
    )
        async throws(EngineError) -> EngineMirror.Difference
    {
        let taken: (mirror: EngineMirror, difference: EngineMirror.Difference)
        do { taken = try await Self.taken(bytes, read, mirror) } catch { throw .unreadable(error) }
        guard generation == self.generation else { return taken.difference }
        if read == .list(.cluster) {
            try pin.verify(bytes, from: connection.target.address)
        } else if !isVerified, taken.difference.isThere || failure != nil {
            // Other lists do not name their swarm, and the engine may have changed swarms.
            let response = try await ask(.list(.cluster))
            guard generation == self.generation else { return taken.difference }
            try pin.verify(response, from: connection.target.address)
        }
        mirror = taken.mirror
        var difference = taken.difference
        if read == .list(.cluster) {
            let known = mirror.store.cluster.unlockKey
            await readUnlockKey(isNew: difference.isThere)
            if known != mirror.store.cluster.unlockKey { difference.isThere = true }
        }
        return difference
    }

    @concurrent
    private static func taken(
        _ bytes: [UInt8],
        _ read: EngineRead,
        _ mirror: EngineMirror
    ) async throws -> (EngineMirror, EngineMirror.Difference) {
        var mirror = mirror
        let difference = try mirror.merge(bytes, to: read)
        return (mirror, difference)
    }

    private func ask(_ read: EngineRead) async throws(EngineError) -> [UInt8] {
        // Listing all tasks of a large swarm is slow.
        let watch = watchForSilence(read == .list(.tasks) ? timeout * 4 : timeout)
        defer { watch.cancel() }
        requestCount += 1
        if read == .list(.tasks) { fullListings += 1 }
        if read == .list(.cluster) { return try await connection.swarm() }
        return try await connection.unverified.send(read.request)
    }

    /// Reads the unlock key, which exists only with autolock.
    ///
    /// Rotating the key changes the swarm's version, so a known key is reread only when the swarm
    /// object changes.
    private func readUnlockKey(isNew: Bool) async {
        guard mirror.store.cluster.spec.locksManagers else { return mirror.takeUnlockKey(nil) }
        guard isNew || mirror.store.cluster.unlockKey == nil else { return }
        requestCount += 1
        let bytes = try? await verifiedResponse(to: EngineRequest(.get, "/swarm/unlockkey"))
        let key = bytes.flatMap { try? JSONValue(bytes: $0) }?["UnlockKey"]?.text
        mirror.takeUnlockKey(key?.isEmpty == false ? key : nil)
    }
}

extension EngineRead {
    /// Whether the query requests a complete list rather than specific objects, which may have been
    /// removed.
    fileprivate var isList: Bool {
        if case .list = self { return true }
        return false
    }

    fileprivate var isAboutTasks: Bool { !isList || self == .list(.tasks) }
}

extension EngineError {
    static func unreadable(_ error: any Error) -> EngineError {
        EngineError(status: 0, message: "cannot decode the engine's response: \(error)")
    }
}
