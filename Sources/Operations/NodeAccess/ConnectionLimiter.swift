/// Limits concurrent connection attempts.
///
/// A slow attempt releases its slot to the next one.
///
/// Starting an attempt costs both machines resources, but waiting for it does not. The newest
/// request goes first, because it belongs to the current screen.
actor ConnectionLimiter {
    private var free: Int
    private let timeout: Duration
    private var next = 0
    private var waiting: [(number: Int, go: CheckedContinuation<Bool, Never>)] = []
    private var holders: Set<Int> = []

    init(atOnce count: Int, timeout: Duration = .milliseconds(500)) {
        free = count
        self.timeout = timeout
    }

    /// Runs `body` when a slot is free, or returns `nil` if the task is canceled first.
    func take<Value: Sendable>(_ body: @Sendable () async -> Value) async -> Value? {
        next += 1
        let number = next
        guard await turn(of: number) else { return nil }
        holders.insert(number)
        let timer = Task { [timeout] in
            guard (try? await Task.sleep(for: timeout)) != nil else { return }
            give(back: number)
        }
        let value = await body()
        timer.cancel()
        give(back: number)
        return value
    }

    private func turn(of number: Int) async -> Bool {
        if Task.isCancelled { return false }
        if free > 0 {
            free -= 1
            return true
        }
        return await withTaskCancellationHandler {
            await withCheckedContinuation { waiting.append((number, $0)) }
        } onCancel: {
            Task { await leave(number) }
        }
    }

    private func leave(_ number: Int) {
        guard let index = waiting.firstIndex(where: { $0.number == number }) else { return }
        waiting.remove(at: index).go.resume(returning: false)
    }

    private func give(back number: Int) {
        guard holders.remove(number) != nil else { return }
        if let last = waiting.popLast() { last.go.resume(returning: true) } else { free += 1 }
    }
}
