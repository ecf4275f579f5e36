import Operations
import Basics
import Cells
import ClusterSession
import Console
import ConsoleLoop
import Glibc
import POSIX
import Recording
import Reports
import Synchronization

/// Records the cluster changes and keystrokes of one tab.
final class TabRecorder: ConsoleWatcher {
    let path: String
    private let writer: BackgroundWriter<MaskingEncoder>

    private let view = Mutex("")
    private let presentation = Mutex<RecordedPresentation?>(nil)
    private let hasSeen = Mutex(false)

    /// Creates the file.
    ///
    /// - Throws: an error if the file already exists or cannot be created.
    init(path: String, showsCredentials: Bool) throws(FileWriteError) {
        self.path = path
        let header = RecordingHeader(program: Skep.version, startedAt: .now)
        writer = try BackgroundWriter(
            path: path,
            scribe: MaskingEncoder(
                encoder: RecordingEncoder(header: header, describer: LineDescriber()),
                isEnabled: !showsCredentials
            )
        )
    }

    func saw(_ snapshot: ClusterSnapshot) {
        hasSeen.withLock { $0 = true }
        writer.record(.snapshot(snapshot))
    }

    func saw(_ lines: [LogLine]) { writer.record(.lines(lines)) }

    func typed(_ text: String) { writer.record(.typed(text)) }

    func viewed(_ address: String) {
        let isNew = view.withLock { exchange(&$0, with: address) != address }
        if isNew { writer.record(.view(address)) }
    }

    func presented(_ shown: Presentation, dialog: Grid?) {
        let latest = RecordedPresentation(shown, dialog: dialog)
        let isNew = presentation.withLock { exchange(&$0, with: latest) != latest }
        if isNew { writer.record(.presentation(latest)) }
    }

    func showed(_ grid: Grid, theme: String) {}

    /// Waits until writing stops, and returns the error, or `nil` if all data was written.
    var problem: String? { get async { await writer.end } }

    /// Flushes the file, or removes it if no snapshot was recorded.
    ///
    /// - Returns: the reason that the file is incomplete, or `nil` on success.
    func close() async -> String? {
        let problem = await writer.close()
        if !hasSeen.withLock({ $0 }) { unlink(path) }
        return problem
    }
}

/// Masks credentials on the writer's thread, so that the console does not wait for it.
private struct MaskingEncoder: RecordEncoder {
    typealias Item = RecordingEncoder.Item

    var encoder: RecordingEncoder
    let isEnabled: Bool
    var stores = StoreMask()
    var commands = CredentialMask()

    static func enqueue(_ item: Item, at time: Duration, in waiting: inout [Waiting<Item>]) {
        RecordingEncoder.enqueue(item, at: time, in: &waiting)
    }

    mutating func bytes(for item: Item, at time: Duration) throws -> [UInt8] {
        try encoder.bytes(for: isEnabled ? masked(item) : item, at: time)
    }

    mutating func ending(at time: Duration) throws -> [UInt8] { try encoder.ending(at: time) }

    private mutating func masked(_ item: Item) -> Item {
        switch item {
        case .snapshot(var snapshot):
            snapshot.store = stores.apply(to: snapshot.store)
            for (index, container) in snapshot.singleContainers.enumerated() {
                snapshot.singleContainers[index].command = commands.arguments(container.command)
            }
            return .snapshot(snapshot)
        case .typed(let line): return .typed(commands.text(line))
        case .lines(let lines): return .lines(stores.apply(to: lines))
        case .view, .presentation: return item
        }
    }
}

/// Describes events with the same text as `--plain`.
private struct LineDescriber: EventDescriber {
    private var lines = EventLines()

    mutating func events(of snapshot: ClusterSnapshot) -> [RecordedEvent] {
        lines.events(of: snapshot, at: .now)
            .map { RecordedEvent(message: $0.message.string, isBad: $0.isBad) }
    }
}
