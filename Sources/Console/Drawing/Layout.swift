import Cells

/// Where the parts of the screen are.
///
/// Pure arithmetic: a size in, rectangles out.
struct ScreenLayout: Hashable, Sendable {
    let header: Rect
    let crumbs: Rect
    let content: Rect
    /// The text of a lesson, while one is open.
    let lesson: Rect
    /// The line of time, while the past is shown.
    let timeline: Rect
    /// Hints, or the line that is typed.
    let footer: Rect

    init(
        size: Size,
        showsHeader: Bool = true,
        showsCrumbs: Bool = true,
        showsTimeline: Bool = false,
        lessonRows: Int = 0
    ) {
        var headerRows = size.rows >= 16 ? 2 : (size.rows >= 5 ? 1 : 0)
        if !showsHeader { headerRows = 0 }
        let crumbRows = size.rows >= 16 && showsCrumbs ? 1 : 0
        let footerRows = size.rows >= 5 ? 1 : 0
        let (header, afterHeader) = Rect(size).splitTop(headerRows)
        let (crumbs, afterCrumbs) = afterHeader.splitTop(crumbRows)
        let (lesson, afterLesson) = afterCrumbs.splitTop(lessonRows)
        let (body, footer) = afterLesson.splitBottom(footerRows)
        self.lesson = lesson
        let (content, timeline) = body.splitBottom(showsTimeline && body.rows >= 3 ? 1 : 0)
        self.timeline = timeline
        self.header = header
        self.crumbs = crumbs
        self.content = content
        self.footer = footer
    }

    var tableHeight: Int { PaneLayout(content).tableBody.rows }
    var textHeight: Int { PaneLayout(content).inner.rows }
    var logArea: Rect { PaneLayout(content).inner }
}

/// A pane with its frame, where there is room for one.
struct PaneLayout: Hashable, Sendable {
    let frame: Rect
    let isFramed: Bool
    /// What is inside of the frame.
    let inner: Rect

    static let fewestFramedRows = 5

    init(_ rect: Rect) {
        frame = rect
        isFramed = rect.rows >= Self.fewestFramedRows && rect.columns >= 16
        inner = isFramed ? rect.inset(1) : rect
    }

    var hasHeading: Bool { inner.rows >= 3 }
    /// Where a table's rows go, below its heading.
    var tableBody: Rect { hasHeading ? inner.splitTop(1).rest : inner }
}

extension ConsoleModel {
    /// The layout for the size that the console was last told.
    var layout: ScreenLayout { layout(for: size) }

    func layout(for size: Size) -> ScreenLayout {
        ScreenLayout(
            size: size,
            showsHeader: showsHeader,
            showsCrumbs: showsCrumbs,
            showsTimeline: past != nil || replay != nil,
            lessonRows: lessonRows(of: size)
        )
    }
}
