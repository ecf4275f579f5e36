import ArgumentParser
import Basics
import Cells
import ClusterSession
import Console
import FoundationEssentials
import Glibc
import Hosting
import Procedures
import Recording
import SwarmModel
import Theming

/// `skep replay`: opens the console on a recording.
struct ReplayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract:
            "Play back a recorded session.",
        discussion: """
            Opens a read-only console on a file from `skep record`. A truncated or corrupt \
            recording plays up to the damaged part.

            The replay follows the screens that were open, until you open another one. Press F8 to \
            play or pause, comma and period to seek by 10 seconds, < and > for the previous or \
            next change, and { and } for the previous or next event. F9 changes the speed, and \
            --speed sets the initial speed. Use :seek to jump to a time.

            Examples:
              skep replay night.skep
              skep replay night.skep night-2.skep --paused
              skep replay night.skep --cast night.html
              skep replay night.skep --cast night.cast --screen services
            """
    )

    @Argument(
        help: ArgumentHelp("Recordings to open, each in its own tab.", valueName: "file"),
        completion: .file()
    )
    var files: [String]

    @Flag(help: "Start paused at the first frame.")
    var paused = false

    @Option(
        help: ArgumentHelp(
            """
            Export the recording instead of opening the console: an animated image (.svg), a web \
            page (.html) or an asciicast (any other name). The file must not exist.
            """,
            valueName: "file"
        ),
        completion: .file()
    )
    var cast: String?

    @Option(
        help: ArgumentHelp(
            "View to export, such as services or nodes. (default: the recorded screens)",
            valueName: "view"
        )
    )
    var screen: String?

    @Option(
        help: ArgumentHelp(
            "Terminal size of the export. (default: the recorded size, or 120x40)",
            valueName: "COLSxROWS"
        )
    )
    var size: String?

    @OptionGroup var options: AttachCommand.Options

    @Option(
        help: ArgumentHelp(
            "Longest pause in the export, in seconds. (default: no limit)",
            valueName: "seconds"
        )
    )
    var idle: Double?

    private var file: String { files.first ?? "" }

    func validate() throws {
        if files.isEmpty { throw ValidationError("a recording is required: skep replay FILE") }
        if files.count > 1, cast != nil || options.view.isPlain {
            throw ValidationError("--cast and --plain support only one recording at a time")
        }
        try options.console.refuseClusterOptions()
        guard size.map(Self.size) != .some(nil) else {
            throw ValidationError("--size must be COLUMNSxROWS, such as 120x40")
        }
        if let idle, !(idle > 0) {
            throw ValidationError("--idle must be greater than 0, not \(idle)")
        }
    }

    static func size(_ text: String) -> Size? {
        let sides = text.split(separator: "x").compactMap { Int($0) }
        guard sides.count == 2, sides.allSatisfy({ (1...1_000).contains($0) }) else { return nil }
        return Size(columns: sides[0], rows: sides[1])
    }

    func run() async throws {
        do {
            if options.view.isPlain { return try announce() }
            if cast != nil { return try await writeCast() }
            let speed = options.cluster.speed
            var sessions: [ReplaySession] = []
            var flaws: [String] = []
            for file in files {
                let session = try Self.session(at: file)
                if paused || speed != 1 {
                    try await session.setClock(ClockState(isPaused: paused, speed: speed))
                }
                if let flaw = await session.flaw { flaws.append("\(file): \(flaw)") }
                sessions.append(session)
            }
            var options = try options.console
            options.view.readOnly.isSet = true
            try await ConsoleRun(options: options).open(sessions, notes: flaws)
        } catch {
            throw error is ExitCode ? error : RunError(error)
        }
    }

    /// Opens a session on a recording.
    static func session(at path: String) throws -> ReplaySession {
        let name = path.split(separator: "/").last.map(String.init) ?? path
        let bytes = try FileBytes(path: path)
        do {
            return try ReplaySession(bytes, name: name) { snapshot, reference in
                ObjectJSON(snapshot).text(of: reference)
            }
        } catch let failure as RecordingError {
            throw RunError("\(path): \(failure)")
        }
    }

    /// Whether the path can be opened as a recording, even a corrupt one.
    static func isRecording(_ path: String) -> Bool {
        (try? FileBytes(path: path)) != nil
    }

    private func announce() throws {
        let index = try readIndex()
        for (_, event) in index.events { print(event.words) }
        try reportDamage(of: index)
    }

    private func readIndex() throws -> RecordingIndex {
        do {
            return try RecordingIndex(FileBytes(path: file))
        } catch let failure as RecordingError {
            throw RunError("\(file): \(failure)")
        }
    }

    /// Fails if the output covers only a part of the recording.
    private func reportDamage(of index: RecordingIndex) throws {
        guard let flaw = index.flaw else { return }
        StandardOutput.flush()
        StandardOutput.complain("\(file): \(flaw)")
        throw ExitCode.failure
    }

    /// A size at which every recorded screen fits.
    private static func recordedSize(in index: RecordingIndex) -> Size {
        let sizes = index.presentations.map(\.value)
        return size("\(sizes.map(\.columns).max() ?? 0)x\(sizes.map(\.rows).max() ?? 0)")
            ?? Size(columns: 120, rows: 40)
    }

    /// Exports the recording to a file.
    private func writeCast() async throws {
        guard let cast else { return }
        // Never overwrite a file, since a typo could name the recording itself.
        guard !FileManager.default.fileExists(atPath: cast) else {
            throw RunError("\(cast): File exists")
        }
        let index = try readIndex()
        let drawing = RecordingDrawing(
            source: try FileBytes(path: file),
            name: file,
            theme: try ThemeLibrary.ofThisProgram.theme(named: options.view.theme ?? "dark"),
            screen: screen,
            size: size.flatMap(Self.size) ?? Self.recordedSize(in: index),
            isPresenting: options.view.isPresenting
        )
        let text = try drawing.cast(
            ScreenEncoder.Format(path: cast),
            idle: idle,
            speed: options.cluster.speed
        )
        let error = SystemEnvironment.create(cast, text, mode: 0o600)
        guard error == 0 else {
            throw RunError("cannot write \(cast): \(String(cString: strerror(error)))")
        }
        try reportDamage(of: index)
    }
}
