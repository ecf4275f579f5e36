package import Basics
import NodeCalls
package import SwarmModel

extension NodeEngines {
    /// Forwards a loopback port to a task's port for as long as `work` runs.
    ///
    /// `work` receives the local port, or the reason why there is none.
    package func forwarding<Value: Sendable>(
        _ port: Int,
        of task: TaskID,
        timeout: Duration,
        _ work: (Result<Int, EngineError>) async -> Value
    ) async -> Value {
        let (results, sink) = AsyncStream.makeStream(of: Result<Int, EngineError>.self)
        let forward = Task {
            await ask(.forward(PortForward(task: task, port: port, localPort: 0))) {
                if case .forward(let result) = $0 { sink.yield(result.map(\.localPort)) }
            }
        }
        let timer = Task {
            try? await Task.sleep(for: timeout)
            sink.finish()
        }
        defer { for task in [forward, timer] { task.cancel() } }
        var iterator = results.makeAsyncIterator()
        let silence = EngineError(status: 0, message: "the node did not respond")
        return await work(await iterator.next() ?? .failure(silence))
    }
}
