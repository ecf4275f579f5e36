import Cells

/// The positions of the screen's regions.
///
/// The layout is a pure function of the size and options.
struct ScreenLayout: Hashable, Sendable {
    let header: Rect
    let crumbs: Rect
    let content: Rect
    /// The lesson text, while a lesson is open.
    let lesson: Rect
    /// The timeline, while history is shown.
    let timeline: Rect
    /// The pressed keys and the caption, in presenter mode.
    let presenter: Rect
    /// The key hints or the input line.
    let footer: Rect
    /// The most rows that the page takes, if it always leaves room for the selected item.
    private let listRows: Int

    init(
        size: Size,
        showsHeader: Bool = true,
        showsCrumbs: Bool = true,
        showsTimeline: Bool = false,
        lessonRows: Int = 0,
        presenterRows: Int = 0,
        hasPreview: Bool = false,
        mostListLines: Int? = nil
    ) {
        let isTall = size.rows >= (presenterRows > 0 ? 24 : 16)
        var headerRows = isTall ? 2 : (size.rows >= 5 ? 1 : 0)
        if !showsHeader { headerRows = 0 }
        let crumbRows = isTall && presenterRows == 0 && showsCrumbs ? 1 : 0
        let footerRows = size.rows >= 5 ? 1 : 0
        let (header, afterHeader) = Rect(size).splitTop(headerRows)
        let (crumbs, afterCrumbs) = afterHeader.splitTop(crumbRows)
        let (lesson, afterLesson) = afterCrumbs.splitTop(lessonRows)
        let (aboveFooter, footer) = afterLesson.splitBottom(footerRows)
        let (body, presenter) = aboveFooter.splitBottom(presenterRows)
        self.presenter = presenter
        self.lesson = lesson
        let (content, timeline) = body.splitBottom(showsTimeline && body.rows >= 3 ? 1 : 0)
        self.timeline = timeline
        self.header = header
        self.crumbs = crumbs
        self.content = content
        self.footer = footer
        let needed = mostListLines.map { max(PaneLayout.fewestFramedRows, $0 + 2) } ?? .max
        listRows =
            hasPreview && content.rows >= 13 ? min(needed, content.rows * 9 / 20) : content.rows
    }

    /// Divides the page between a list of this many lines and the details of its selected item.
    func panes(listing lines: Int) -> (list: Rect, details: Rect) {
        let least = PaneLayout.fewestFramedRows
        let rows = min(max(least, lines + 2), listRows)
        let (list, details) = content.splitTop(content.rows - rows >= least ? rows : content.rows)
        return (list, details)
    }

    var tableHeight: Int { PaneLayout(content).tableBody.rows }
    var textHeight: Int { PaneLayout(content.rows(0..<listRows)).inner.rows }
    var logArea: Rect { PaneLayout(content).inner }
}

/// The layout of a pane, which has a frame if there is room.
struct PaneLayout: Hashable, Sendable {
    let frame: Rect
    let isFramed: Bool
    /// The area inside the frame.
    let inner: Rect

    static let fewestFramedRows = 5

    init(_ rect: Rect) {
        frame = rect
        isFramed = rect.rows >= Self.fewestFramedRows && rect.columns >= 16
        inner = isFramed ? rect.inset(1) : rect
    }

    var hasHeading: Bool { inner.rows >= 3 }
    /// The area for table rows, below the heading.
    var tableBody: Rect { hasHeading ? inner.splitTop(1).rest : inner }
}

extension ConsoleModel {
    /// The layout for the last reported terminal size.
    var layout: ScreenLayout { layout(for: size) }

    func layout(for size: Size) -> ScreenLayout {
        layout(for: size, runningLines: updateList.runningLines)
    }

    /// In the Updates view, old rows give their room to the rollout of a running update.
    func layout(for size: Size, runningLines: Int?) -> ScreenLayout {
        ScreenLayout(
            size: size,
            showsHeader: showsHeader,
            showsCrumbs: showsCrumbs && !hasCompactLesson(at: size),
            showsTimeline: history.past != nil || replay != nil,
            lessonRows: lessonRows(of: size),
            presenterRows: presenterRows(of: size),
            hasPreview: updatesPage != nil,
            mostListLines: runningLines
        )
    }
}
