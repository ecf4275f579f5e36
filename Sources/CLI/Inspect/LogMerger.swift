import Basics
import ClusterSession
import EngineClient
import FoundationEssentials
import POSIX
import Procedures
import Reports

/// Reads several log streams at once and delivers their lines in time order.
struct LogMerger: Sendable {
    let session: any ClusterSession
    let follows: Bool
    /// The time at which to stop following.
    var until: Moment?
    let request: @Sendable (LogRequest.Target) -> LogRequest

    private enum Event: Sendable {
        case lines([LogLine])
        case ended
        case snapshot(ClusterSnapshot)
        case tick
        case unread
    }

    private static let tick = Duration.milliseconds(400)
    /// The time that a line may take from its node to skep.
    private static let delay = Duration.seconds(2)
    /// The ticks without a new line after which an unfinished log is printed.
    ///
    /// An engine does not end a service's log while one of its nodes is unreachable.
    private static let quietTicks = 8
    /// The ticks without a new line after which a log that should end counts as hanging.
    private static let hangingTicks = 50

    /// Runs until all streams end, the task is canceled or `deliver` returns false.
    func run(_ feed: LogFeed, progress: ProgressLine, deliver: ([LogFeed.Entry]) throws -> Bool)
        async throws -> SkepExitCode
    {
        let (events, sink) = AsyncStream<Event>.makeStream()
        var feed = feed
        var sorter = LogSorter(directory: FileManager.default.temporaryDirectory.path)
        var open = 0
        var quiet = 0
        var end = SkepExitCode.done
        func flush() throws -> Bool {
            while case let lines = try sorter.take(), !lines.isEmpty {
                let entries = feed.entries(for: lines)
                if feed.hasDroppedUnknownLevel {
                    progress.warnOnce(
                        "skep: --level leaves out lines whose numeric level skep does not know, and they may be errors. Use --grep instead."
                    )
                }
                if feed.hasUnsearchedLine {
                    progress.warnOnce(
                        "skep: --grep leaves out lines for which the pattern needs too many steps, and they may match. Use fewer repeats, such as .*"
                    )
                }
                if !entries.isEmpty, try !deliver(entries) { return false }
            }
            return true
        }
        sink.yield(.snapshot(await session.snapshot()))
        try await withThrowingDiscardingTaskGroup { group in
            defer { group.cancelAll() }
            group.addTask {
                while (try? await Task.sleep(for: Self.tick)) != nil { sink.yield(.tick) }
            }
            group.addTask {
                await StandardOutput.untilUnread()
                sink.yield(.unread)
            }
            if follows {
                group.addTask {
                    for await next in await session.snapshots() { sink.yield(.snapshot(next)) }
                }
            }
            for await event in events {
                switch event {
                case .snapshot(let snapshot):
                    for source in feed.newSources(in: snapshot, at: .now) {
                        open += 1
                        group.addTask {
                            for await lines in await session.logs(request(source)) {
                                sink.yield(.lines(lines))
                            }
                            sink.yield(.ended)
                        }
                    }
                case .lines(let lines):
                    quiet = 0
                    let (errors, lines) = feed.separateErrors(lines)
                    for error in errors {
                        progress.warn("skep: \(error)")
                        end = .failed
                    }
                    sorter.add(lines)
                case .ended: open -= 1
                case .tick:
                    quiet += 1
                    if follows || quiet == Self.quietTicks, try !flush() { return }
                    if follows, let until, await session.snapshot().now > until + Self.delay {
                        return
                    }
                    if !follows, quiet == Self.hangingTicks {
                        progress.warn(
                            "skep: the engine has sent nothing for 20s and has not ended the log, so lines may be missing. "
                                + "A node may be unreachable: run skep status. Press Ctrl-C to stop waiting."
                        )
                    }
                case .unread: return
                }
                if open == 0, !follows { return }
            }
        }
        _ = try flush()
        return end
    }
}
