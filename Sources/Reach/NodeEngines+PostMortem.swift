package import Basics
import ClusterSession
package import Console
import EngineClient
import SwarmModel
import SwarmStore

extension NodeEngines {
    private static let lines = 15
    /// A node that is gone says so late or never.
    private static let patience = Duration.seconds(4)
    private static let pause = Duration.seconds(2)

    /// Tells of a task's container until that has ended, or nobody listens any more.
    func followPostMortem(of id: TaskID, _ report: @Sendable (PostMortem) -> Void) async {
        while !Task.isCancelled {
            // Asked before, so that its end is told of though it comes meanwhile.
            let isLive = await session.snapshot().store.task(id)?.isLive == true
            report(await postMortem(of: id))
            guard isLive, (try? await Task.sleep(for: Self.pause)) != nil else { return }
        }
    }

    /// What is left of a task: its container's state, and its last lines.
    ///
    /// What one node does not tell is told as such; what another way still brings is there.
    package func postMortem(of id: TaskID) async -> PostMortem {
        do throws(EngineError) {
            let (engine, container) = try await self.container(of: id)
            async let state = inspection(of: container, by: engine)
            async let log = lastLines(of: container, by: engine)
            return PostMortem(container: await state, log: await log)
        } catch {
            // Without a container there was nothing that could have written.
            let log = error.status == 409 ? .success([]) : await linesByManager(of: id, error)
            return PostMortem(container: .failure(error), log: log)
        }
    }

    private func inspection(
        of container: String,
        by engine: EngineConnection
    ) async -> Result<ContainerRemains, EngineError> {
        do throws(EngineError) {
            let answer = try await engine.send(
                EngineRequest(.get, "/containers/\(container)/json")
            )
            guard let tree = try? JSONValue(bytes: answer) else {
                throw EngineError(status: 0, message: "the engine's answer cannot be read")
            }
            return .success(ContainerRemains(inspection: tree))
        } catch {
            return .failure(error)
        }
    }

    private func lastLines(
        of container: String,
        by engine: EngineConnection
    ) async -> Result<[String], EngineError> {
        do throws(EngineError) {
            return .success(try await engine.lastLines(Self.lines, of: container))
        } catch {
            return .failure(error)
        }
    }

    /// A manager fetches the lines of any node that is up, however its engine is reached.
    private func linesByManager(
        of id: TaskID,
        _ error: EngineError
    ) async -> Result<[String], EngineError> {
        let request = LogRequest(target: .task(id), follow: false, tail: Self.lines)
        let reading = Task { [session] in
            var lines: [String] = []
            for await batch in await session.logs(request) { lines += batch.map(\.text) }
            return lines
        }
        let alarm = Task {
            try await Task.sleep(for: Self.patience)
            reading.cancel()
        }
        let lines = await reading.value
        alarm.cancel()
        return lines.isEmpty ? .failure(error) : .success(lines.suffix(Self.lines))
    }
}
