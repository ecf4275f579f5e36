import Localization
import Synchronization

/// Shows how far the copy of a volume has come, at most once per second.
final class TransferProgress: Sendable {
    private struct State {
        var stage = ""
        var bytes: Int64 = 0
        var earlierBytes: Int64 = 0
        var startedAt = ContinuousClock.now
        var shownAt = ContinuousClock.now - .seconds(1)
        var hasChangedVolume = false
    }

    private let progress: any FrontEnd
    private let state = Mutex(State())

    init(_ progress: any FrontEnd) { self.progress = progress }

    /// The bytes of all stages, by which an operation detects a stall.
    var totalBytes: Int64 { state.withLock { $0.earlierBytes + $0.bytes } }

    /// Whether a restore has begun to remove the old data.
    var hasChangedVolume: Bool { state.withLock { $0.hasChangedVolume } }

    /// The speed of the current stage.
    var rate: String {
        let (bytes, start) = state.withLock { ($0.bytes, $0.startedAt) }
        let seconds = max(0.001, (.now - start) / .seconds(1))
        return Amount.bytes(Int64(Double(bytes) / seconds)) + "/s"
    }

    func noteChangeOfVolume() { state.withLock { $0.hasChangedVolume = true } }

    func add(_ count: Int, to stage: String, of size: Int64?) {
        let earlier = state.withLock { $0.stage == stage ? $0.bytes : 0 }
        show(stage, earlier + Int64(count), of: size)
    }

    func show(_ stage: String, _ bytes: Int64, of size: Int64?) {
        let isDue = state.withLock { state in
            if stage != state.stage {
                state.stage = stage
                state.earlierBytes += state.bytes
                state.startedAt = .now
            }
            state.bytes = bytes
            guard .now - state.shownAt >= .seconds(1) else { return false }
            state.shownAt = .now
            return true
        }
        guard isDue else { return }
        let total = size.map { max($0, bytes, 1) }
        let share = total.map { " of \(Amount.bytes($0))" } ?? ""
        // The first bytes come from buffers, and say nothing about the speed.
        let hasRate = state.withLock { .now - $0.startedAt >= .seconds(1) }
        let speed = hasRate ? ", \(rate)" : ""
        progress.show(
            "\(stage): \(Amount.bytes(bytes))\(share)\(speed)",
            fraction: total.map { Double(bytes) / Double($0) }
        )
    }
}
