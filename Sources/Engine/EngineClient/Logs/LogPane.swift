import Basics
import ClusterSession
import SwarmModel
import Synchronization

/// Tracks the lines delivered to one log reader, so that none is duplicated, fragmented or lost.
final class LogPane: Sendable {
    /// A task's stdout or stderr, within which lines arrive in order.
    private struct Source: Hashable {
        let task: TaskID
        let stream: LogLine.Stream
    }

    /// The timestamp of the last line from one task's stdout or stderr, used to resume after the
    /// stream is interrupted.
    private struct Mark {
        var moment: Moment
        /// The number of the source's lines with exactly this timestamp.
        var count = 1
    }

    private struct State {
        var count = 0
        var prefix = LogLinePrefix(epoch: EngineMirror.epoch)
        /// Partial lines that are waiting for their remaining fragments.
        var beginnings: [Source: LogLinePrefix.Part] = [:]
        var marks: [Source: Mark] = [:]
        /// The positions before the interruption, kept until newer lines arrive.
        var old: [Source: Mark] = [:]
        var output: Set<String> = []
    }

    /// The size in bytes at which a line that never ends is split and delivered.
    private static let longest = 4 << 20
    /// The overlap when resuming, which allows for clock skew between nodes and delivery delays.
    private static let slack = Duration.seconds(10)
    /// The timeout for the rest of a partial line.
    static let timeout = Duration.seconds(3)

    private let state = Mutex(State())
    private let request: LogRequest
    private let deliver: @Sendable ([LogLine]) -> Void

    init(request: LogRequest, deliver: @escaping @Sendable ([LogLine]) -> Void) {
        self.request = request
        self.deliver = deliver
    }

    /// The number of lines delivered.
    var count: Int { state.withLock { $0.count } }

    /// The time from which to resume, or `nil` if no line has been delivered.
    var resumption: Moment? {
        state.withLock { $0.old.values.map(\.moment).max() }
            .map { max($0 - Self.slack, request.since ?? .zero) }
    }

    /// Prepares for a reopened stream, whose already delivered lines are skipped.
    func resume() { state.withLock { $0.old = $0.marks } }

    func feed(_ frames: [LogFrames.Frame]) {
        let lines = state.withLock { state in
            frames.flatMap { frame -> [LogLine] in
                if frame.isFromEngine { return summary(frame.payload, &state) }
                let parts =
                    frame.isRaw
                    ? state.prefix.parts(ofTerminal: frame.payload, of: task)
                    : state.prefix.parts(frame.payload, on: frame.logStream, of: task)
                return parts.compactMap { whole($0, &state) }
            }
        }
        if !lines.isEmpty { deliver(lines) }
        awaitEnds()
    }

    /// Delivers partial lines that are not continued within the timeout.
    private func awaitEnds() {
        let waiting = state.withLock { $0.beginnings.mapValues(\.bytes.count) }
        guard !waiting.isEmpty else { return }
        Task { [weak self] in
            guard (try? await Task.sleep(for: Self.timeout)) != nil else { return }
            self?.finish { source, part in waiting[source] == part.bytes.count }
        }
    }

    /// Delivers all remaining partial lines.
    func finish() { finish { _, _ in true } }

    private func finish(_ isOver: (Source, LogLinePrefix.Part) -> Bool) {
        let rest = state.withLock { state in
            let over = state.beginnings.filter { isOver($0.key, $0.value) }
            for source in over.keys { state.beginnings[source] = nil }
            return over.values.map(\.line).sorted { $0.moment < $1.moment }
                .filter { record($0, &state) }
        }
        if !rest.isEmpty { deliver(rest) }
    }

    /// Delivers a message that does not come from a container, at most once.
    func report(_ message: String) {
        let lines = state.withLock { self.summary(Array(message.utf8), &$0) }
        if !lines.isEmpty { deliver(lines) }
    }

    // MARK: - Lines

    /// Returns the line once it is complete, unless it was already delivered.
    private func whole(_ part: LogLinePrefix.Part, _ state: inout State) -> LogLine? {
        let source = Source(task: part.task, stream: part.stream)
        var whole = part
        if var beginning = state.beginnings.removeValue(forKey: source) {
            beginning.bytes += part.bytes
            beginning.continues = part.continues
            whole = beginning
        }
        if whole.continues, whole.bytes.count < Self.longest {
            state.beginnings[source] = whole
            return nil
        }
        let line = whole.line
        return record(line, &state) ? line : nil
    }

    /// Records a line and returns whether it is new.
    private func record(_ line: LogLine, _ state: inout State) -> Bool {
        let source = Source(task: line.task, stream: line.stream)
        if let old = state.old[source] {
            if line.moment < old.moment { return false }
            if line.moment == old.moment, old.count > 0 {
                state.old[source]?.count -= 1
                return false
            }
            state.old[source] = nil
        }
        state.count += 1
        if state.marks[source]?.moment == line.moment {
            state.marks[source]?.count += 1
        } else {
            state.marks[source] = Mark(moment: line.moment)
        }
        return true
    }

    /// Converts an engine message into a line, for example that a node's logs are unavailable.
    ///
    /// The line belongs to no task, so it carries the ID of the requested task or service.
    private func summary(_ payload: [UInt8], _ state: inout State) -> [LogLine] {
        let text = String(decoding: payload, as: UTF8.self).filter { !$0.isNewline }
        let loss = EngineError(status: 500, message: text)
        guard !text.isEmpty, !(request.follow && loss.isLossOfLeader),
            state.output.insert(text).inserted
        else { return [] }
        let owner =
            switch request.target {
            case .task(let id): id
            case .service(let id): TaskID(digits: id.digits)
            }
        let moment = state.marks.values.map(\.moment).max() ?? request.since ?? .zero
        return [LogLine(moment: moment, task: owner, node: nil, stream: .stderr, text: text)]
    }

    private var task: TaskID? {
        if case .task(let id) = request.target { return id }
        return nil
    }
}
