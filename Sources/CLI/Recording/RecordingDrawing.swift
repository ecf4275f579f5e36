import Basics
import Cells
import ClusterSession
import Console
import Recording
import Theming

/// Renders a recording frame by frame, without a terminal.
struct RecordingDrawing {
    /// The minimum time between frames.
    private static let interval = Duration.milliseconds(100)

    let source: any RecordedBytes
    let name: String
    let theme: Theme
    /// The view to show, or `nil` to follow the recorded screens.
    let screen: String?
    let size: Size
    /// Whether to show the typed keys even if the recording was not made in presenter mode.
    var isPresenting = false

    /// Renders the recording.
    ///
    /// - Parameters:
    ///   - format: the output format.
    ///   - idle: the longest pause during playback, in seconds.
    ///   - speed: recorded seconds per second of playback.
    /// - Returns: the contents of the file.
    /// - Throws: an error if the recording is invalid.
    func cast(_ format: ScreenEncoder.Format, idle: Double?, speed: Double) throws -> String {
        var playback = try RecordingPlayback(source)
        let start = playback.index.header.startedAt
        var header = Asciicast(columns: size.columns, rows: size.rows)
        header.title = name
        header.timestamp = start.nanoseconds / 1_000_000_000
        header.idleLimit = idle
        var scribe = ScreenEncoder(format, header: header)
        var settings = ConsoleSettings(
            readOnly: true,
            startScreen: screen ?? "dashboard",
            version: Skep.version
        )
        settings.followsRecording = screen == nil
        settings.isPresenting = isPresenting
        var model = ConsoleModel(settings: settings)
        _ = model.update(.time(start))
        _ = model.update(.input(.resize(size)))
        var bytes: [UInt8] = []
        var last: Duration?
        let records = playback.index
        let times =
            (records.times + records.viewTimes + records.lineTimes
            + records.presentations.map(\.time)).sorted()
        var streams: [LogStreamID: (request: LogRequest, position: Duration)] = [:]
        for (index, time) in times.enumerated() {
            // Render only the last frame of a burst.
            if let last, time - last < Self.interval, index + 1 < times.count,
                times[index + 1] - last < Self.interval
            {
                continue
            }
            last = time
            var snapshot = try playback.snapshot(at: time)
            snapshot.readOnlyReason = ReplaySession.rejection
            var effects = model.update(.time(start + time)) + model.update(.snapshot(snapshot))
            effects += model.follow(
                recorded: records.presentation(at: time),
                typed: records.typed(before: time, within: .seconds(4))
            )
            effects += model.follow(recorded: records.view(at: time))
            for case .openLogs(let request, let id) in effects { streams[id] = (request, .zero) }
            for case .closeLogs(let id) in effects { streams[id] = nil }
            for (id, stream) in streams.sorted(by: { $0.key < $1.key }) {
                let lines = try playback.lines(
                    of: stream.request,
                    from: stream.position,
                    to: time,
                    last: size.rows
                )
                streams[id]?.position = time
                if !lines.isEmpty { _ = model.update(.logLines(id, lines, ended: false)) }
            }
            var grid = view(model, size: size)
            if screen == nil { records.dialog(at: time)?.draw(on: &grid) }
            let frame = AsciicastEncoder.Frame(grid: grid, theme: theme)
            bytes += try scribe.bytes(for: frame, at: time / speed)
        }
        bytes += try scribe.ending(at: playback.index.length / speed)
        return String(decoding: bytes, as: UTF8.self)
    }
}
