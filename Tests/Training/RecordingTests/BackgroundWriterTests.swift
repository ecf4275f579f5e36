import Basics
import Cells
import ClusterSession
import Foundation
@testable import Recording
import Testing
import Theming

/// Tests files that are written in the background.
struct BackgroundWriterTests {
    private struct NoEvents: EventDescriber {
        mutating func events(of snapshot: ClusterSnapshot) -> [RecordedEvent] {
            [RecordedEvent(message: "seen", isBad: false)]
        }
    }

    private static func path() -> String {
        FileManager.default.temporaryDirectory.appending(path: "skep-\(UUID().uuidString)").path
    }

    private static func scribe() -> RecordingEncoder {
        RecordingEncoder(
            header: RecordingHeader(program: "0.1.0", startedAt: RecordedScenario.start),
            describer: NoEvents()
        )
    }

    @Test func `writes recorded items to a file that only its owner can access`() async throws {
        let path = Self.path()
        defer { try? FileManager.default.removeItem(atPath: path) }
        let writer = try BackgroundWriter(path: path, scribe: Self.scribe())
        writer.record(.snapshot(try RecordedScenario().snapshot))
        writer.record(.typed("j"))
        #expect(await writer.close() == nil)
        writer.record(.typed("too late"))
        let mode = try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions]
        #expect(mode as? Int == 0o600)
        let index = try RecordingIndex(try FileBytes(path: path))
        #expect(index.flaw == nil)
        #expect(index.times.count == 1)
        #expect(index.events.map(\.event.words) == ["seen"])
        #expect(index.typed(before: .seconds(60), within: .seconds(61)) == "j")
    }

    @Test func `does not overwrite an existing file`() throws {
        let path = Self.path()
        defer { try? FileManager.default.removeItem(atPath: path) }
        try "mine".write(toFile: path, atomically: true, encoding: .utf8)
        let problem = #expect(throws: FileWriteError.self) {
            try BackgroundWriter(path: path, scribe: Self.scribe())
        }
        #expect(problem?.description == "\(path): File exists")
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "mine")
    }

    @Test func `reports an unwritable file without blocking`() async throws {
        // A link to `/dev/full` simulates a full disk.
        let path = Self.path()
        try FileManager.default.createSymbolicLink(atPath: path, withDestinationPath: "/dev/full")
        defer { try? FileManager.default.removeItem(atPath: path) }
        #expect(throws: FileWriteError.self) {
            try BackgroundWriter(path: path, scribe: Self.scribe())
        }
        #expect(throws: FileWriteError.self) { try FileBytes(path: "/dev/full") }
        #expect(throws: FileWriteError.self) { try FileBytes(path: path + "nosuch") }
    }

    @Test func `queues only the newest snapshot and a bounded number of other items`() throws {
        let snapshot = try RecordedScenario().snapshot
        var waiting: [Waiting<RecordingEncoder.Item>] = []
        for second in 1...10_000 as ClosedRange<Int64> {
            RecordingEncoder.enqueue(.snapshot(snapshot), at: .seconds(second), in: &waiting)
            RecordingEncoder.enqueue(.typed("j"), at: .seconds(second), in: &waiting)
        }
        #expect(waiting.count <= 4_097)
        let snapshots = waiting.filter { if case .snapshot = $0.item { true } else { false } }
        #expect(snapshots.map(\.time) == [.seconds(10_000)])
        #expect(waiting.map(\.time) == waiting.map(\.time).sorted())
    }

    @Test func `encodes frames as an asciicast that records each frame's size`() throws {
        var scribe = AsciicastEncoder(Asciicast(columns: 1, rows: 1))
        let theme = try ThemeLibrary().theme(named: "dark")
        var grid = Grid(columns: 20, rows: 3)
        grid.write("one", row: 0, column: 0)
        func text(_ grid: Grid, _ time: Duration) throws -> String {
            let frame = AsciicastEncoder.Frame(grid: grid, theme: theme)
            return String(decoding: try scribe.bytes(for: frame, at: time), as: UTF8.self)
        }
        let first = try text(grid, .zero)
        #expect(first.contains("\"width\": 20, \"height\": 3"))
        #expect(first.contains("one"))
        #expect(try text(grid, .seconds(1)) == "")
        let second = try text(Grid(columns: 30, rows: 3), .seconds(2))
        #expect(second.hasPrefix("[2.000000, \"r\", \"30x3\"]\n"))
        for line in (first + second).split(separator: "\n") {
            _ = try JSONSerialization.jsonObject(with: Data(line.utf8))
        }
    }
}
