import Synchronization

extension Collection where Element: Sendable {
    /// Runs `body` for each element with limited concurrency.
    package func forEachAtOnce(
        atMost limit: Int,
        _ body: @escaping @Sendable (Element) async -> Void
    ) async {
        await withTaskGroup(of: Void.self) { group in
            var rest = self[...]
            for _ in 0..<Swift.max(1, limit) {
                guard let next = rest.popFirst() else { break }
                group.addTask { await body(next) }
            }
            while await group.next() != nil {
                guard !Task.isCancelled, let next = rest.popFirst() else { continue }
                group.addTask { await body(next) }
            }
        }
    }
}

extension Array where Element: Sendable {
    /// Transforms the elements concurrently, and returns the results in the elements' order.
    ///
    /// After a cancellation, the results of the last elements are missing.
    package func mapAtOnce<Value: Sendable>(
        atMost limit: Int,
        _ transform: @escaping @Sendable (Element) async -> Value
    ) async -> [Value] {
        let results = Mutex<[Int: Value]>([:])
        await [Int](indices).forEachAtOnce(atMost: limit) { index in
            let value = await transform(self[index])
            results.withLock { $0[index] = value }
        }
        return results.withLock { results in indices.compactMap { results[$0] } }
    }
}
