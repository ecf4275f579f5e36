import Agents
package import Basics
import ClusterSession
import ContainerShell
package import Machines
package import SwarmModel
import SwarmStore

/// Runs one simulated machine's Docker engine, as the sole owner of its state.
///
/// It runs container processes on the cluster's clock and saves persistent state to disk.
package actor EngineHost: RunningEngine {
    let context: EngineContext
    private(set) var engine: MachineEngine
    let files: EngineFiles?
    private let stateCache: EngineStateCache

    var processes = ProcessTable()
    var execs: [String: EngineExec] = [:]
    var execOrder: [String] = []
    private var lastCodes: [ContainerID: Int32] = [:]
    private var codeOrder: [ContainerID] = []
    private var readers: [Int: AsyncStream<Void>.Continuation] = [:]
    private var writers: [ContainerID: [Int: AsyncStream<OutputLog.Line>.Continuation]] = [:]
    private var count = 0
    private(set) var isClosed = false

    /// The engine state last saved to disk, excluding containers.
    private var kept: MachineEngine?
    private var isWatching = false
    private var isOff = false

    static let execMaximum = 512
    private static let timeout = Duration.seconds(10)

    init(
        _ engine: MachineEngine,
        _ context: EngineContext,
        _ files: EngineFiles?,
        _ stateCache: EngineStateCache
    ) {
        self.engine = engine
        self.context = context
        self.files = files
        self.stateCache = stateCache
    }

    package func reading() -> MachineEngine { engine }

    // MARK: - Changes

    /// Notifies observers of a change and saves it.
    func changed(_ container: ContainerID? = nil) {
        stateCache.report(engine.takeEvents(), of: engine.machine)
        stateCache.show(engine.listed, of: engine.machine)
        if let container {
            if let whole = engine.containers[container] {
                files?.save(whole, of: engine.machine)
            } else {
                files?.delete(container, of: engine.machine)
            }
        }
        for (_, reader) in readers { reader.yield() }
        if let host = context.host { Task { await host.noteEngines() } }
    }

    private func keepStock() {
        if let kept, engine.hasSameStock(as: kept) { return }
        kept = engine.stock
        files?.save(engine)
    }

    package func note(_ action: String, of id: ContainerID, _ more: [String: String]) async {
        engine.note(action, of: id, more, at: await context.now)
        changed()
    }

    package func change<Result: Sendable>(
        _ act: @Sendable (inout MachineEngine, WallTime) throws(EngineError) -> Result
    ) async throws(EngineError) -> Result {
        let now = await context.now
        let before = engine
        do throws(EngineError) {
            let result = try act(&engine, now)
            if engine.hasNewObjects(since: before) { try files?.requireSpace() }
            keepStock()
            for id in Set(before.containers.keys).union(engine.containers.keys) {
                let (old, new) = (before.containers[id], engine.containers[id])
                guard old?.isSameRecord(as: new) != true else { continue }
                if let new {
                    files?.save(new, of: engine.machine)
                } else {
                    files?.delete(id, of: engine.machine)
                }
            }
            changed()
            return result
        } catch {
            engine = before
            throw error
        }
    }

    package func events() -> AsyncStream<Void> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: Void.self,
            bufferingPolicy: .bufferingNewest(1)
        )
        count += 1
        let number = count
        continuation.onTermination = { [weak self] _ in Task { await self?.forget(number) } }
        continuation.yield()
        if isClosed { continuation.finish() } else { readers[number] = continuation }
        return stream
    }

    private func forget(_ number: Int) { readers[number] = nil }

    // MARK: - Starting and stopping

    /// Starts the engine after skep was restarted or the machine was powered on.
    ///
    /// Containers that were running count as exited, and are restarted according to their restart
    /// policies.
    func comeUp() async {
        let now = await context.now
        // Include auto-removed containers, so that their files are deleted too.
        let known = Array(engine.containers.keys)
        let desired = engine.cameUp(at: now)
        for id in known { changed(id) }
        changed()
        for id in desired {
            Task { _ = try? await self.start(id) }
        }
    }

    package func start(_ id: ContainerID) async throws(EngineError) -> Bool {
        if try engine.runsAlready(id) { return false }
        guard !isOff, !isClosed else {
            throw EngineError(status: 503, message: "the machine \(engine.machine) is powered off")
        }
        var slots: [SwarmSlot] = []
        do throws(EngineError) {
            for network in engine.foreignNetworks(of: id) {
                slots.append(try await context.slot(on: network, id, of: engine.machine))
            }
            let taken = await context.publishedPorts(of: engine.machine)
            let now = await context.now
            if try engine.runsAlready(id) { return false }
            try engine.begin(id, slots, taken: taken, at: now)
            try checkProgram(of: id, at: now)
        } catch {
            let given = slots.map(\.attachment)
            Task { await context.giveUp(given, of: engine.machine) }
            changed(id)
            if engine.containers[id]?.removesItself == true { try? await discard(id) }
            throw error
        }
        changed(id)
        begin(id)
        return true
    }

    /// - Throws: 400 if the command does not exist, like the OCI runtime.
    private func checkProgram(of id: ContainerID, at now: WallTime) throws(EngineError) {
        guard let container = engine.containers[id], let word = container.command.first else {
            return
        }
        let user = container.config.text("User")
        if !user.isEmpty, container.files.person(user) == nil {
            let message = "unable to find user \(user): no matching entries in passwd file"
            engine.failed(id, 126, message, at: now)
            throw EngineError(status: 400, message: message)
        }
        if ShellProcess.knows(Self.path(of: word, in: container), container.files) { return }
        if isOwnProgram(word, of: container) { return }
        let message =
            "failed to create task for container: failed to create shim task: OCI runtime create "
            + "failed: runc create failed: unable to start container process: exec: \"\(word)\": "
            + (word.contains("/")
                ? "stat \(word): no such file or directory" : "executable file not found in $PATH")
            + ": unknown"
        engine.failed(id, 127, message, at: now)
        throw EngineError(status: 400, message: message)
    }

    /// Resolves a program name that contains a slash against the container's working directory.
    static func path(of word: String, in container: StandaloneContainer) -> String {
        let directory = container.config.text("WorkingDir")
        return word.contains("/")
            ? ContainerPath.absolute(word, from: directory.isEmpty ? "/" : directory) : word
    }

    func isOwnProgram(_ word: String, of container: StandaloneContainer) -> Bool {
        engine.images[container.imageID]?.isOwnProgram(word) ?? false
    }

    private func begin(_ id: ContainerID) {
        guard let container = engine.containers[id] else { return }
        let key = id.description
        processes.add(key, process(of: container), in: id, isTerminal: container.isTerminal)
        if !container.takesInput { processes.send(.inputEnded, to: key) }
        watchMachine()
        Task {
            let health = Task { await self.watchHealth(of: id) }
            let code = await self.live(key)
            health.cancel()
            await self.ended(id, code)
        }
    }

    private func ended(_ id: ContainerID, _ code: Int32) async {
        // The saved state still shows the container as running, so it can be restarted later.
        guard !isClosed else { return }
        let key = id.description
        processes.remove(key)
        // Every other process in the container exits with the main process.
        for other in processes.keys(in: id) { processes.kill(other) }
        let now = await context.now
        let attachments = engine.attachments(of: id)
        let delay = engine.ended(id, code, at: now)
        note(code, of: id)
        for (_, writer) in writers.removeValue(forKey: id) ?? [:] { writer.finish() }
        changed(id)
        keepStock()
        Task { await context.giveUp(attachments, of: engine.machine) }
        if let delay {
            Task {
                await context.sleep(delay)
                await self.startAgain(id)
            }
        } else if engine.containers[id]?.removesItself == true, !isClosed {
            try? await discard(id)
        }
    }

    private func note(_ code: Int32, of id: ContainerID) {
        if lastCodes.updateValue(code, forKey: id) == nil { codeOrder.append(id) }
        if codeOrder.count > Self.execMaximum { lastCodes[codeOrder.removeFirst()] = nil }
    }

    private func startAgain(_ id: ContainerID) async {
        guard !isClosed, engine.containers[id]?.run.phase == .restarting else { return }
        do throws(EngineError) {
            _ = try await start(id)
        } catch {
            engine.noteLostRestart(id)
            changed(id)
        }
    }

    package func lastExitCode(of id: ContainerID) -> Int32? {
        lastCodes[id] ?? engine.containers[id]?.run.exitCode
    }

    package func stop(
        _ id: ContainerID,
        signal: String?,
        seconds: Int?
    ) async throws(EngineError) -> Bool {
        guard let container = engine.containers[id] else { throw .noContainer("\(id)") }
        let name = signal.flatMap { $0.isEmpty ? nil : $0 } ?? container.stopSignal
        guard let number = StopSignal.number(name) else { throw .noSignal(name) }
        guard container.isRunning || container.run.phase == .restarting else { return false }
        engine.noteStop(id)
        guard container.isRunning else {
            changed(id)
            return true
        }
        let grace: Duration? = seconds.map { $0 < 0 ? nil : .seconds($0) } ?? container.stopTime
        engine.note("kill", of: id, ["signal": "\(number)"], at: await context.now)
        unpause(id)
        processes.send(.signal(number), to: id.description)
        let isOver = await ends(id, within: grace)
        if !isOver {
            engine.note("kill", of: id, ["signal": "9"], at: await context.now)
            processes.kill(id.description)
            _ = await ends(id, within: nil)
        }
        engine.note("stop", of: id, at: await context.now)
        changed(id)
        return true
    }

    private func unpause(_ id: ContainerID) {
        guard engine.containers[id]?.run.phase == .paused else { return }
        processes.resume(id)
    }

    /// Waits for a container's process to exit.
    ///
    /// Returns `false` on timeout.
    private func ends(_ id: ContainerID, within grace: Duration?) async -> Bool {
        let events = self.events()
        return await withTaskGroup(of: Bool.self) { group in
            group.addTask {
                for await _ in events where await !self.isAlive(id) { return true }
                return true
            }
            if let grace {
                group.addTask { [context] in
                    await context.sleep(grace)
                    return false
                }
            }
            let first = await group.next() ?? true
            group.cancelAll()
            return first
        }
    }

    private func isAlive(_ id: ContainerID) -> Bool { engine.containers[id]?.isRunning ?? false }

    package func signal(_ id: ContainerID, _ name: String) async throws(EngineError) {
        guard let container = engine.containers[id] else { throw .noContainer("\(id)") }
        guard let number = StopSignal.number(name) else { throw .noSignal(name) }
        guard container.isRunning else {
            throw EngineError(status: 409, message: "Container \(id) is not running")
        }
        // A container that the user killed must not be restarted.
        engine.noteStop(id)
        engine.note("kill", of: id, ["signal": "\(number)"], at: await context.now)
        changed()
        guard number == 9 else { return processes.send(.signal(number), to: id.description) }
        processes.kill(id.description)
        _ = await ends(id, within: Self.timeout)
    }

    package func pause(_ id: ContainerID, _ isOn: Bool) async throws(EngineError) {
        let now = await context.now
        try engine.pause(id, isOn, at: now)
        if isOn { processes.pause(id) } else { processes.resume(id) }
        changed(id)
    }

    package func remove(
        _ id: ContainerID,
        isForced: Bool,
        withVolumes: Bool
    ) async throws(EngineError) {
        if isForced, let container = engine.containers[id] {
            engine.noteStop(id)
            if container.isRunning {
                engine.note("kill", of: id, ["signal": "9"], at: await context.now)
                processes.kill(id.description)
                _ = await ends(id, within: Self.timeout)
            }
        }
        // An auto-removed container may no longer exist at this point.
        guard engine.containers[id] != nil || !isForced else { return }
        try await discard(id, withVolumes: withVolumes)
    }

    private func discard(_ id: ContainerID, withVolumes: Bool = true) async throws(EngineError) {
        let now = await context.now
        guard engine.containers[id] != nil else { return }
        try engine.remove(id, withVolumes: withVolumes, at: now)
        for (_, writer) in writers.removeValue(forKey: id) ?? [:] { writer.finish() }
        changed(id)
        keepStock()
    }

    // MARK: - Machine

    /// Watches the machine and its swarm for changes while containers are running on it.
    private func watchMachine() {
        guard !isWatching, let host = context.host else { return }
        isWatching = true
        Task {
            for await snapshot in await host.snapshots() {
                let isOff = await context.isOff(engine.machine)
                if isOff != self.isOff { await turn(off: isOff) }
                if !isOff { await repairSlots(in: snapshot.store) }
                if !isOff, !engine.containers.values.contains(where: \.isRunning) { break }
            }
            isWatching = false
        }
    }

    /// Powers the machine off, which kills its containers, or powers it on.
    ///
    /// On power-on, containers are restarted according to their restart policies.
    private func turn(off isOff: Bool) async {
        self.isOff = isOff
        if isOff { processes.killAll() } else { await comeUp() }
    }

    /// Reattaches containers whose network attachments no longer exist, because the swarm was
    /// rewound or replaced.
    private func repairSlots(in store: Store) async {
        for container in engine.containers.values where container.isRunning {
            for endpoint in container.endpoints {
                guard let task = endpoint.attachment, store.task(task) == nil else { continue }
                try? await disconnect(container.id, from: endpoint.network)
                try? await connect(container.id, to: endpoint.network, endpoint.wishes.value)
            }
        }
    }

    // MARK: - Networks

    package func connect(
        _ id: ContainerID,
        to network: String,
        _ options: JSONValue?
    ) async throws(EngineError) {
        var slots: [SwarmSlot] = []
        if engine.network(network) == nil, engine.containers[id]?.isRunning == true {
            slots = [try await context.slot(on: network, id, of: engine.machine)]
        }
        let now = await context.now
        do throws(EngineError) {
            try engine.join(id, network, options, slots, at: now)
        } catch {
            await context.giveUp(slots.map(\.attachment), of: engine.machine)
            throw error
        }
        changed(id)
    }

    package func disconnect(_ id: ContainerID, from network: String) async throws(EngineError) {
        let now = await context.now
        let endpoint = try engine.leave(id, network, at: now)
        changed(id)
        await context.giveUp([endpoint.attachment].compactMap(\.self), of: engine.machine)
    }

    // MARK: - Output

    package func output(
        of id: ContainerID,
        showsOld: Bool,
        follows: Bool,
        awaitsStart: Bool
    ) -> AsyncStream<OutputLog.Line> {
        let (stream, continuation) = AsyncStream.makeStream(of: OutputLog.Line.self)
        guard let container = engine.containers[id] else {
            continuation.finish()
            return stream
        }
        if showsOld { for line in container.output.lines { continuation.yield(line) } }
        guard follows, awaitsStart || container.isRunning || container.run.phase == .created else {
            continuation.finish()
            return stream
        }
        count += 1
        let number = count
        continuation.onTermination = { [weak self] _ in Task { await self?.forget(number, of: id) }
        }
        writers[id, default: [:]][number] = continuation
        return stream
    }

    private func forget(_ number: Int, of id: ContainerID) { writers[id]?[number] = nil }

    /// Records the output of a container's process.
    func write(_ bytes: [UInt8], isError: Bool, by id: ContainerID, at now: WallTime) {
        guard !bytes.isEmpty, let start = engine.containers[id]?.output.end else { return }
        engine.write(bytes, isError: isError, by: id, at: now)
        for line in engine.containers[id]?.output.lines(from: start) ?? [] {
            for (_, writer) in writers[id] ?? [:] { writer.yield(line) }
        }
    }

    package func type(_ input: [UInt8]?, to process: String) async {
        // A client that attaches before the container starts may send input immediately.
        if let id = ContainerID(process), !isAlive(id) {
            for await _ in events() where isAlive(id) || engine.containers[id] == nil { break }
            if Task.isCancelled { return }
        }
        guard processes.isTerminal(process) else {
            return processes.send(input.map { .input($0) } ?? .inputEnded, to: process)
        }
        guard let input else { return }
        let echo = processes.type(input, to: process)
        guard !echo.isEmpty else { return }
        await deliver(ShellOutput(out: echo), of: process, isCooked: true)
    }

    /// Gives extensions mutable access to the engine for step-by-step work.
    func withEngine<Result, Failure: Error>(
        _ act: (inout MachineEngine) throws(Failure) -> Result
    ) throws(Failure) -> Result { try act(&engine) }

    // MARK: - Closing

    /// Kills every process, as powering off the machine would, and saves the engine's state.
    func close() async {
        guard !isClosed else { return }
        save()
        isClosed = true
        processes.killAll()
        for (_, reader) in readers { reader.finish() }
        for (_, group) in writers { for (_, writer) in group { writer.finish() } }
        readers = [:]
        writers = [:]
    }
}
