/// A channel that passes one value at a time.
///
/// A slow reader blocks the writers instead of filling memory.
package actor SingleValueChannel<Value: Sendable> {
    private var waiting: [(value: Value, writer: CheckedContinuation<Void, Never>)] = []
    private var reader: CheckedContinuation<Value?, Never>?
    private var isFinished = false

    /// Returns when the value has been received or the channel is finished.
    package func put(_ value: Value) async {
        if isFinished { return }
        if let reader {
            self.reader = nil
            return reader.resume(returning: value)
        }
        await withCheckedContinuation { waiting.append((value, $0)) }
    }

    /// Returns the next value, or `nil` at the end.
    fileprivate func next() async -> Value? {
        if !waiting.isEmpty {
            let (value, writer) = waiting.removeFirst()
            writer.resume()
            return value
        }
        if isFinished { return nil }
        return await withCheckedContinuation { reader = $0 }
    }

    fileprivate func finish() {
        isFinished = true
        for (_, writer) in waiting { writer.resume() }
        waiting = []
        reader?.resume(returning: nil)
        reader = nil
    }
}

extension AsyncStream where Element: Sendable {
    /// Streams the values that `write` produces, no faster than they are read.
    ///
    /// Canceling the stream cancels `write`.
    package static func paced(
        _ write: @escaping @Sendable (SingleValueChannel<Element>) async -> Void
    ) -> Self {
        let writing = Writing(write)
        return AsyncStream {
            await writing.channel.next()
        } onCancel: {
            writing.end()
        }
    }
}

/// The task that feeds a stream.
///
/// It is canceled with the stream, even if the stream is simply discarded.
private final class Writing<Value: Sendable>: Sendable {
    let channel = SingleValueChannel<Value>()
    private let task: Task<Void, Never>

    init(_ write: @escaping @Sendable (SingleValueChannel<Value>) async -> Void) {
        task = Task { [channel] in
            await write(channel)
            await channel.finish()
        }
    }

    deinit { end() }

    func end() {
        task.cancel()
        Task { [channel] in await channel.finish() }
    }
}
