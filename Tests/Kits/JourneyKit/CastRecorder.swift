import CPseudoTerminal
import Foundation
import Recording

/// Records a script as an asciicast, with its captions below the screen.
///
/// A script runs as fast as the program allows. To keep the recording readable, the recorder adds
/// time for each key and for reading each caption, without actually waiting.
package final class CastRecorder: JourneyWatcher {
    private static let keyTime = Duration.milliseconds(90)
    private static let enterTime = Duration.milliseconds(500)
    private static let captionTime = Duration.milliseconds(900)
    private static let letterTime = Duration.milliseconds(45)

    private let title: String
    private let idle: Double
    private var header: Asciicast?
    private var lines: [String] = []
    private var pieces = TextPieces()
    private var sequence = OpenSequence()
    private var caption: String
    private var size = (columns: 0, rows: 0)
    /// The time of the last event, in real time and in the recording.
    private var last: Int64?
    package private(set) var length = Duration.zero

    package init(title: String, idle: Double) {
        self.title = title
        self.idle = idle
        caption = title
    }

    /// The content of the asciicast file.
    package var text: String {
        let end = Asciicast.line(.output(""), at: length + .seconds(2))
        return (header?.header ?? "") + lines.joined() + end
    }

    package func began(columns: Int, rows: Int) {
        size = (columns, rows)
        if header == nil {
            // Add one row below the program for the captions.
            var header = Asciicast(columns: columns, rows: rows + 1)
            header.title = title
            header.idleLimit = idle
            self.header = header
        } else {
            add(.resize(columns: columns, rows: rows + 1))
        }
        add(.output("\u{1B}[0m\u{1B}[2J" + drawnCaption))
    }

    package func wrote(_ bytes: ArraySlice<UInt8>) {
        pass()
        for byte in bytes { sequence.take(byte) }
        // The output may end inside an escape sequence, so the caption waits until the sequence
        // ends.
        add(.output(pieces.feed(bytes) + (sequence.isOpen ? "" : drawnCaption)))
    }

    package func addCaption(_ caption: String) {
        self.caption = caption
        add(.marker(caption))
        if !sequence.isOpen { add(.output(drawnCaption)) }
        length += Self.captionTime + Self.letterTime * caption.count
    }

    package func typed(_ key: [UInt8]) {
        pass()
        length += key == [13] ? Self.enterTime : Self.keyTime
    }

    /// Adds the elapsed real time, capped at the player's idle limit.
    private func pass() {
        let now = cpt_now()
        if let last {
            length += min(.nanoseconds(max(0, now - last)), .seconds(idle))
        }
        last = now
    }

    private func add(_ event: Asciicast.Event) { lines.append(Asciicast.line(event, at: length)) }

    /// The sequence that draws the caption below the program's rows and restores the cursor.
    private var drawnCaption: String {
        let message = caption.prefix(max(0, size.columns - 2))
        let line =
            " " + message + String(repeating: " ", count: max(0, size.columns - 1 - message.count))
        return "\u{1B}7\u{1B}[\(size.rows + 1);1H\u{1B}[0;7m\(line)\u{1B}[0m\u{1B}8"
    }
}

/// Tracks whether the output is inside an escape sequence.
struct OpenSequence {
    private enum State {
        case none, begun, parameters, text, oneMore
    }

    private var state = State.none
    var isOpen: Bool { state != .none }

    mutating func take(_ byte: UInt8) {
        switch (state, byte) {
        case (_, 0x1B): state = .begun
        case (.none, _): break
        case (.begun, UInt8(ascii: "[")): state = .parameters
        case (.begun, UInt8(ascii: "]")), (.begun, UInt8(ascii: "P")): state = .text
        case (.begun, UInt8(ascii: " ")...UInt8(ascii: "/")): state = .oneMore
        case (.begun, _), (.oneMore, _): state = .none
        case (.parameters, 0x40...0x7E): state = .none
        case (.text, 0x07): state = .none
        case (.parameters, _), (.text, _): break
        }
    }
}
