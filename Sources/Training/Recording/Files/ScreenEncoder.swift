import Basics

/// Encodes the console's frames in the format that a file's extension names.
package struct ScreenEncoder: RecordEncoder {
    package enum Format: Hashable, Sendable {
        case asciicast, svg, html

        /// Any unknown extension stands for an asciicast.
        package init(path: String) {
            switch path.lowercased().split(separator: ".").dropFirst().last {
            case "svg": self = .svg
            case "html", "htm": self = .html
            default: self = .asciicast
            }
        }
    }

    private let format: Format
    private let idleLimit: Duration?
    private var cast: AsciicastEncoder
    private var film: SVGFilm
    /// The time of the last frame, as recorded and as played.
    private var last: (recorded: Duration, played: Duration)?

    /// - Parameters:
    ///   - format: the output format.
    ///   - header: the title, timestamp and idle limit.
    package init(_ format: Format, header: Asciicast) {
        self.format = format
        idleLimit = header.idleLimit.map { .seconds(min($0, 86_400)) }
        cast = AsciicastEncoder(header)
        film = SVGFilm(title: header.title ?? "skep")
    }

    package static func enqueue(
        _ item: AsciicastEncoder.Frame,
        at time: Duration,
        in waiting: inout [Waiting<AsciicastEncoder.Frame>]
    ) {
        AsciicastEncoder.enqueue(item, at: time, in: &waiting)
    }

    package mutating func bytes(for frame: AsciicastEncoder.Frame, at time: Duration) throws
        -> [UInt8]
    {
        guard format != .asciicast else { return try cast.bytes(for: frame, at: time) }
        let played = last.map { $0.played + min(time - $0.recorded, idleLimit ?? time) } ?? .zero
        last = (time, played)
        film.add(frame.grid, theme: frame.theme, at: played)
        // Each row's animation depends on the total length, so the file is written at the end.
        return []
    }

    package mutating func ending(at time: Duration) throws -> [UInt8] {
        switch format {
        case .asciicast: try cast.ending(at: time)
        case .svg: Array(film.svg.utf8)
        case .html: Array(film.html.utf8)
        }
    }
}
