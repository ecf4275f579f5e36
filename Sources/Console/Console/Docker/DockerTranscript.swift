import Basics
import Cells
import DockerCommands
import Localization
import Reports

/// The scrollback of typed docker command lines and their output.
struct DockerTranscript: Sendable {
    struct Entry: Sendable {
        let id: OperationID
        let line: SafeText
        let startedAt: WallTime
        fileprivate(set) var output: [Line] = []
        /// Output after the last newline.
        fileprivate var rest = ""
        /// The exit code, once the command exits.
        fileprivate(set) var status: Int32?
        /// Whether output arrived before the command exited.
        ///
        /// Such a command is assumed to run until stopped.
        fileprivate(set) var isStreaming = false
        fileprivate(set) var isStopped = false
        /// A hint about the equivalent console key or command.
        let equivalent: LocalizedText?
        /// The output, wrapped to the page width.
        fileprivate var fitted = FittedOutput()
    }

    private(set) var entries: [Entry] = []
    /// The command whose confirmation dialog is open.
    var asked: OperationID?

    /// The maximum total number of output lines.
    ///
    /// The oldest lines are dropped first.
    private static let lineLimit = 10_000

    mutating func begin(
        _ id: OperationID,
        _ line: SafeText,
        at now: WallTime,
        equivalent: LocalizedText?
    ) {
        entries.append(Entry(id: id, line: line, startedAt: now, equivalent: equivalent))
    }

    mutating func removeLast() { _ = entries.popLast() }

    /// Appends a command's output.
    mutating func add(_ pieces: [ShellRun.Piece], status: Int32?, to id: OperationID) {
        guard let index = entries.lastIndex(where: { $0.id == id }) else { return }
        for piece in pieces {
            var lines = (entries[index].rest + piece.text).split(
                omittingEmptySubsequences: false,
                whereSeparator: { $0 == "\n" || $0 == "\r\n" }
            )
            entries[index].rest = String(lines.popLast() ?? "")
            entries[index].output += lines.map { Line(String($0), piece.isError ? .warn : .text) }
        }
        if status == nil {
            entries[index].isStreaming = true
        } else {
            if !entries[index].rest.isEmpty {
                entries[index].output.append(Line(entries[index].rest))
            }
            entries[index].rest = ""
            entries[index].status = status
        }
        forgetOldest()
    }

    private mutating func forgetOldest() {
        while entries.count > 1, entries.reduce(0, { $0 + $1.output.count }) > Self.lineLimit {
            entries.removeFirst()
        }
        let surplus = (entries.last?.output.count ?? 0) - Self.lineLimit
        if surplus > 0 {
            entries[entries.count - 1].output.removeFirst(surplus)
            entries[entries.count - 1].fitted = FittedOutput()
        }
    }

    /// Marks the streaming commands as stopped after their page closes.
    ///
    /// Each ID is returned only once.
    mutating func takeUnseen() -> [OperationID] { takeRunning(where: \.isStreaming) }

    /// Marks the running commands as stopped.
    ///
    /// Each ID is returned only once.
    mutating func takeRunning(where isMeant: (Entry) -> Bool = { _ in true }) -> [OperationID] {
        entries.indices.filter { index in
            entries[index].status == nil && !entries[index].isStopped && isMeant(entries[index])
        }
        .map { index in
            entries[index].isStopped = true
            return entries[index].id
        }
    }

    subscript(id: OperationID) -> Entry? { entries.last { $0.id == id } }

    /// Returns the page's lines.
    ///
    /// Table rows are not wrapped.
    mutating func lines(width: Int) -> [Line] {
        if entries.isEmpty { return [Line("Type a command, such as docker service ls", .dim)] }
        return entries.indices.flatMap { entries[$0].lines(width: width) }
    }

    /// Returns the number of page lines for the latest entry, or `nil` for any other entry.
    mutating func height(of id: OperationID, width: Int) -> Int? {
        guard entries.last?.id == id else { return nil }
        return entries[entries.count - 1].lines(width: width).count
    }
}

extension DockerTranscript.Entry {
    fileprivate mutating func lines(width: Int) -> [Line] {
        fitted.take(output, width: width)
        let typed: Line = [Span("$ ", .dim), Span(line, .accent)]
        var lines = typed.wrapped(toWidth: width, indent: 2) + fitted.lines
        if status == nil {
            let isEndless = isStreaming && !isStopped
            lines.append(isEndless ? Line("press ^c to stop", .dim) : Line("…", .progress))
        }
        if fitted.isCut { lines.append(Line("press left or right to see more columns", .dim)) }
        if let equivalent, status == 0 { lines.append(Line(equivalent, .dim)) }
        return lines + [Line()]
    }
}

/// Output wrapped to a width.
///
/// Only new lines are processed on each update.
private struct FittedOutput {
    private(set) var lines: [Line] = []
    /// Whether a table row is wider than the page.
    private(set) var isCut = false
    private var width = 0
    private var count = 0

    mutating func take(_ output: [Line], width: Int) {
        if width != self.width {
            self = FittedOutput()
            self.width = width
        }
        for line in output[count...] {
            let isWhole = line.width > width && line.isRow
            isCut = isCut || isWhole
            lines += isWhole ? [line] : line.wrapped(toWidth: width)
        }
        count = output.count
    }
}

extension Line {
    /// Whether the line looks like a table row rather than a log line.
    fileprivate var isRow: Bool {
        let text = text.string.drop { $0 == " " }
        return text.contains("   ") && !text.contains("    | ")
    }
}
