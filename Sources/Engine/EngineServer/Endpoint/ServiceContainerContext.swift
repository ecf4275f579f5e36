import UncheckedWrites
import Basics
import ClusterSession
import ContainerShell
import ServerAPI
import SwarmModel
import SwarmStore

/// A task's container as the environment for `docker exec`.
///
/// The simulated cluster handles the command's DNS lookups, HTTP requests and secret reads.
struct ServiceContainerContext: ContainerContext {
    let session: any ClusterSession
    let ledger: ExecRegistry
    let task: TaskID
    let container: ContainerID
    /// The files that the container started with, before any exec changed them.
    let files: FileTree

    func step(
        _ process: ShellProcess,
        _ event: ShellProcess.Event
    ) async -> (process: ShellProcess, step: ShellProcess.Step) {
        let snapshot = await session.snapshot()
        let now = snapshot.wallTime(of: snapshot.now)
        // An exec shares its files with the container's main command.
        if let before = await (session as? any ContainerFiles)?.files(of: task) {
            var (process, files) = (process, before)
            let step = process.step(event, &files, now: now)
            let edits = files.edits(since: before)
            if !edits.isEmpty, let changes = try? BinaryCoder.encode(edits) {
                _ = try? await session.perform(.changeFiles(task, changes: changes))
            }
            return (process, step)
        }
        return await ledger.step(process, event, in: container, files, now: now)
    }

    func knows(_ word: String) async -> Bool {
        let own = await (session as? any ContainerFiles)?.files(of: task)
        if let own { return ShellProcess.knows(word, own) }
        return ShellProcess.knows(word, await ledger.files(of: container, files))
    }

    func end() async {
        for await snapshot in await session.snapshots() {
            guard let task = snapshot.store.task(task), !task.isDead else { return }
        }
    }

    // MARK: - Requests

    func response(_ question: ShellQuestion) async -> ShellOutput {
        do throws(EngineError) {
            switch question {
            case .lookUp(let name):
                return ShellResponses.lookUp(
                    name,
                    try await session.resolve(NameQuery(name, from: task))
                )
            case .address(let host):
                return ShellResponses.address(
                    host,
                    try await session.resolve(NameQuery(host, from: task))
                )
            case .echo(let address):
                if SimulatedInternet.has(address) { return ShellOutput() }
                let snapshot = await session.snapshot()
                let isThere =
                    snapshot.store.hasOwner(ofAddress: address)
                    && !snapshot.store.drops(
                        pingFrom: task,
                        to: address,
                        snapshot.topology.overlayFaults
                    )
                return ShellOutput(code: isThere ? 0 : 1)
            case .fetch(let fetch): return try await self.fetch(fetch)
            case .secret(let id):
                let machines = session as? any MachineSession
                guard let bytes = await machines?.plainData(of: id) else {
                    return .error("cat: the secret is gone\n", code: 1)
                }
                return .bytes(bytes)
            case .signalFirst(let signal):
                _ = try await session.perform(.signalContainer(task, signal: "\(signal)"))
                return ShellOutput()
            }
        } catch {
            return .error("sh: \(error.message)\n", code: 1)
        }
    }

    private func fetch(_ fetch: ShellFetch) async throws(EngineError) -> ShellOutput {
        let snapshot = await session.snapshot()
        let target = snapshot.store.requestTarget(host: fetch.host, port: fetch.port, from: task)
        let outcome = try await session.perform(.request(target, count: 1))
        guard let report = outcome.requests else { return ShellOutput(code: 1) }
        if case .unknownName = report.failure, let page = SimulatedInternet.page(fetch) {
            return page
        }
        return ShellResponses.fetch(
            fetch,
            report,
            body: await session.page(of: report, path: fetch.path, snapshot.store)
        )
    }
}
