import Basics
package import Cells
package import Theming

/// Encodes the console's screen frames as an asciicast, the recording format of asciinema.
///
/// Frames are dropped if they arrive faster than the disk can write them. This is safe because each
/// frame is encoded as a difference from the last frame written.
package struct AsciicastEncoder: RecordEncoder {
    /// The contents of the screen and the color theme in which to draw them.
    package struct Frame: Sendable {
        package var grid: Grid
        package var theme: Theme

        package init(grid: Grid, theme: Theme) {
            self.grid = grid
            self.theme = theme
        }
    }

    /// The maximum number of queued frames.
    private static let limit = 64

    private var cast: Asciicast
    private var ansi: ANSIWriter?
    private var theme: Theme?
    private var size: Size?

    /// - Parameter cast: the title, timestamp and idle limit. The size is taken from the first
    ///   frame.
    package init(_ cast: Asciicast) { self.cast = cast }

    package static func enqueue(
        _ item: Frame,
        at time: Duration,
        in waiting: inout [Waiting<Frame>]
    ) {
        if waiting.count >= limit { waiting.removeLast() }
        waiting.append(Waiting(item: item, time: time))
    }

    package mutating func bytes(for frame: Frame, at time: Duration) throws -> [UInt8] {
        var text = ""
        if size == nil {
            cast.columns = frame.grid.columns
            cast.rows = frame.grid.rows
            text += cast.header
        } else if size != frame.grid.size {
            let resize = Asciicast.Event.resize(
                columns: frame.grid.columns,
                rows: frame.grid.rows
            )
            text += Asciicast.line(resize, at: time)
        }
        size = frame.grid.size
        var ansi = ansi ?? ANSIWriter(theme: frame.theme)
        if let theme, theme != frame.theme { ansi.use(frame.theme) }
        theme = frame.theme
        let output = ansi.text(for: frame.grid)
        self.ansi = ansi
        if !output.isEmpty { text += Asciicast.line(.output(output), at: time) }
        return Array(text.utf8)
    }

    package mutating func ending(at time: Duration) throws -> [UInt8] {
        guard size != nil else { return Array(cast.header.utf8) }
        // Add a final event so that the last frame is shown for its full duration.
        return Array(Asciicast.line(.output("\u{1B}[?25h"), at: time).utf8)
    }
}
