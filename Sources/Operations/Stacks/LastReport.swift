/// Returns the last value that `work` reports before it ends or the deadline passes.
///
/// Unlike a task group, this does not wait for work that ignores its cancellation.
package func lastReport<Value: Sendable>(
    until deadline: ContinuousClock.Instant,
    of work: @escaping @Sendable (_ report: @escaping @Sendable (Value) -> Void) async -> Void
) async -> Value? {
    let (values, sink) = AsyncStream.makeStream(of: Value.self)
    let tasks = [
        Task {
            await work { sink.yield($0) }
            sink.finish()
        },
        Task {
            try? await Task.sleep(until: deadline)
            sink.finish()
        },
    ]
    defer { for task in tasks { task.cancel() } }
    return await values.reduce(nil) { $1 }
}
