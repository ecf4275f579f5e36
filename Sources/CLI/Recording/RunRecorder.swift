import Basics
import Cells
import ClusterSession
import Console
import ConsoleLoop
import FoundationEssentials
import Glibc
import POSIX
import Procedures
import Recording
import Synchronization
import Theming

/// Records a console session: one recording for each tab's cluster, and one asciicast of the
/// screen.
///
/// It observes the first tab. Each additional tab gets its own ``TabRecorder``.
final class RunRecorder: ConsoleWatcher {
    /// The recorder of the current run, or `nil` if the run is not recorded.
    @TaskLocal static var current: RunRecorder?

    private let first: TabRecorder?
    private let further = Mutex<[TabRecorder]>([])
    private let cast: BackgroundWriter<ScreenEncoder>?
    private let castPath: String?
    private let showsCredentials: Bool
    private let themes = Mutex<[String: Theme]>([:])
    private let hasSeen = Mutex(false)

    init(file: String?, cast: String?, idle: Double?, showsCredentials: Bool = false) throws {
        castPath = cast
        self.showsCredentials = showsCredentials
        do {
            first = try file.map { try TabRecorder(path: $0, showsCredentials: showsCredentials) }
            self.cast = try cast.map { path in
                var cast = Asciicast(columns: 80, rows: 24)
                cast.title = "skep"
                cast.timestamp = WallTime.now.nanoseconds / 1_000_000_000
                cast.idleLimit = idle
                let encoder = ScreenEncoder(ScreenEncoder.Format(path: path), header: cast)
                return try BackgroundWriter(path: path, scribe: encoder)
            }
        } catch {
            throw RunError(error)
        }
    }

    // MARK: Tabs

    /// The recorder of the first tab, or `nil` if only an asciicast is recorded.
    var firstTab: TabRecorder? { first }

    /// Creates a recorder for an additional tab, with its file next to the first.
    ///
    /// - Returns: `nil` if only an asciicast is recorded.
    /// - Throws: an error if the file cannot be created.
    func furtherTab() throws(FileWriteError) -> TabRecorder? {
        guard let first else { return nil }
        // Do not overwrite the files of another recording.
        var number = 2
        while access(Self.path(first.path, tab: number), F_OK) == 0 { number += 1 }
        let recorder = try TabRecorder(
            path: Self.path(first.path, tab: number),
            showsCredentials: showsCredentials
        )
        further.withLock { $0.append(recorder) }
        return recorder
    }

    /// Returns the path for an additional tab, such as `night-2.skep` for `night.skep`.
    static func path(_ path: String, tab number: Int) -> String {
        let name = path.split(separator: "/", omittingEmptySubsequences: false).last ?? ""
        guard let dot = name.lastIndex(of: "."), dot != name.startIndex else {
            return "\(path)-\(number)"
        }
        return "\(path[..<dot])-\(number)\(path[dot...])"
    }

    // MARK: The first tab and the asciicast

    func saw(_ snapshot: ClusterSnapshot) {
        hasSeen.withLock { $0 = true }
        first?.saw(snapshot)
    }

    func saw(_ lines: [LogLine]) { first?.saw(lines) }

    func typed(_ text: String) { first?.typed(text) }

    func viewed(_ address: String) { first?.viewed(address) }
    func presented(_ presentation: Presentation, dialog: Grid?) {
        first?.presented(presentation, dialog: dialog)
    }

    func showed(_ grid: Grid, theme name: String) {
        guard let cast, let theme = theme(named: name) else { return }
        cast.record(
            AsciicastEncoder.Frame(
                grid: showsCredentials ? grid : grid.withoutCredentials,
                theme: theme
            )
        )
    }

    private func theme(named name: String) -> Theme? {
        themes.withLock { themes in
            if let known = themes[name] { return known }
            let theme = try? ThemeLibrary.ofThisProgram.theme(named: name)
            themes[name] = theme
            return theme
        }
    }

    /// Flushes the files and prints any errors to stderr.
    ///
    /// If the console never opened, the files are removed.
    ///
    /// - Returns: whether all files are complete.
    func close() async -> Bool {
        var problems = [await first?.close(), await cast?.close()]
        for recorder in further.withLock({ $0 }) { problems.append(await recorder.close()) }
        for problem in problems.compactMap(\.self) {
            StandardOutput.complain("the recording is incomplete: \(problem)")
        }
        if !hasSeen.withLock({ $0 }), let castPath { unlink(castPath) }
        return problems.allSatisfy { $0 == nil }
    }
}
