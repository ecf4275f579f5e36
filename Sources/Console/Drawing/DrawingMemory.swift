import Basics
import Cells
import ClusterSession
import Localization
import SwarmStore

/// Parts of the last frame, to be shown again while they would be drawn alike.
///
/// A key that moves the cursor changes neither the cells of a table nor what stands above it. A part
/// is known again by everything that it shows; one that the last frame did not have is forgotten.
package struct DrawingMemory: Sendable {
    private var last: [KeptPart] = []
    private var current: [KeptPart] = []
    // What a step of the cursor goes on from: the frame, the console in it, and of that the table in
    // focus and the hints.
    var frame: Grid?
    var console: Grid?
    var table: DrawnTable?
    var hints: [HintedAction] = []

    package init() {}

    mutating func beginFrame() {
        last = current
        current = []
        (frame, console, table) = (nil, nil, nil)
    }

    fileprivate func part(_ content: PartContent, in rect: Rect) -> KeptPart? {
        last.first { $0.rect == rect && $0.content == content }
    }

    fileprivate mutating func keep(_ part: KeptPart) {
        // Steps of the cursor begin no frame, and may go on for long.
        if frame != nil {
            current.removeAll { $0.rect == part.rect }
        }
        current.append(part)
    }

    /// The cells of the part that was kept last.
    var newestCells: Grid? { current.last?.cells }
}

/// A table as it stands in a frame.
struct DrawnTable: Sendable {
    let rect: Rect
    /// Without title, marks and cursor.
    let cells: Grid
    let showsAges: Bool
    let firstRow: Int
    let nameWidth: Int
    /// The row of the cursor in the list.
    var index: Int
}

/// What a part was drawn from.
enum PartContent: Equatable, Sendable {
    case header(HeaderContent)
    case table(TableContent)
}

/// What decides how anything about the cluster looks: which snapshot is shown, and when.
struct ClusterLook: Equatable, Sendable {
    let source: ClusterSource
    let era: UInt64
    let version: UInt64
    let moment: Moment
    /// Two snapshots of one moment came one after the other.
    let receivedAt: WallTime
    /// Ages go on with the whole seconds of the wall's clock.
    let second: Int64
    /// What nodes have told of their disks.
    let held: Int
    let language: Language
}

private struct KeptPart: Sendable {
    let content: PartContent
    let rect: Rect
    let cells: Grid
    let hits: ArraySlice<HitMap.Part>
    let note: Int
}

extension Painter {
    /// `nil` while there is no cluster.
    var clusterLook: ClusterLook? {
        model.cluster.map {
            ClusterLook(
                source: $0.snapshot.source,
                era: $0.snapshot.era,
                version: $0.edition,
                moment: $0.snapshot.now,
                receivedAt: $0.receivedAt,
                second: model.now.nanoseconds / 1_000_000_000,
                held: $0.held.edition,
                language: model.settings.language
            )
        }
    }

    /// Draws a part, or shows again what the last frame had there.
    ///
    /// `content` is everything that the part depends on; `nil` has it drawn always. `draw` stays inside
    /// of `rect`, and returns a number that its caller needs.
    mutating func drawKept(
        _ content: PartContent?,
        in rect: Rect,
        _ draw: (inout Painter) -> Int
    ) -> Int {
        guard let content else { return draw(&self) }
        if let part = memory.part(content, in: rect) {
            grid.draw(part.cells, row: rect.row, column: rect.column)
            hits.add(part.hits)
            memory.keep(part)
            return part.note
        }
        let before = hits.parts.count
        let note = draw(&self)
        memory.keep(
            KeptPart(
                content: content,
                rect: rect,
                cells: grid.part(rect),
                hits: hits.parts[before...],
                note: note
            )
        )
        return note
    }
}
