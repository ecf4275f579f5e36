import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmStore

/// A cache of the previous frame's parts, which are reused while their content is unchanged.
///
/// Moving the cursor changes neither the table cells nor the header. Each part is keyed by
/// everything that it shows. Parts that the previous frame did not use are evicted.
package struct RenderCache: Sendable {
    private var last: [KeptPart] = []
    private var current: [KeptPart] = []

    package init() {}

    mutating func beginFrame() {
        last = current
        current = []
    }

    fileprivate func part(_ content: PartContent, in rect: Rect) -> KeptPart? {
        last.first { $0.rect == rect && $0.content == content }
    }

    fileprivate mutating func keep(_ part: KeptPart) { current.append(part) }
}

/// The inputs that a cached part was drawn from.
enum PartContent: Equatable, Sendable {
    case header(HeaderContent)
    case table(TableContent)
}

/// Identifies the displayed snapshot and time, so that cached drawings are reused only while both
/// are unchanged.
struct RenderCacheKey: Equatable, Sendable {
    let source: ClusterSource
    let era: UInt64
    let version: UInt64
    let moment: Moment
    /// Distinguishes two snapshots with the same cluster time.
    let receivedAt: WallTime
    /// The real time in whole seconds, because displayed ages change once per second.
    let second: Int64
    /// The version of the images and disk usage that the nodes reported.
    let held: Int
    let language: Language
}

private struct KeptPart: Sendable {
    let content: PartContent
    let rect: Rect
    let cells: Grid
    let hits: ArraySlice<HitMap.Part>
}

extension Painter {
    /// The current cache key, or `nil` before the first snapshot.
    var clusterLook: RenderCacheKey? {
        model.cluster.map {
            RenderCacheKey(
                source: $0.snapshot.source,
                era: $0.snapshot.era,
                version: $0.revision,
                moment: $0.snapshot.now,
                receivedAt: $0.receivedAt,
                second: model.now.nanoseconds / 1_000_000_000,
                held: $0.held.version,
                language: model.settings.language
            )
        }
    }

    /// Draws a part, or copies it from the previous frame.
    ///
    /// `content` must include everything that the part depends on. Pass `nil` to always draw.
    /// `draw` must stay inside `rect`.
    mutating func drawKept(
        _ content: PartContent?,
        in rect: Rect,
        _ draw: (inout Painter) -> Void
    ) {
        guard let content else { return draw(&self) }
        if let part = memory.part(content, in: rect) {
            grid.draw(part.cells, row: rect.row, column: rect.column)
            hits.add(part.hits)
            memory.keep(part)
            return
        }
        let before = hits.parts.count
        draw(&self)
        memory.keep(
            KeptPart(
                content: content,
                rect: rect,
                cells: grid.part(rect),
                hits: hits.parts[before...]
            )
        )
    }
}
