import Cells

/// Where the deck's panes are; those without a place are not seen.
struct DeckLayout: Hashable, Sendable {
    private var places: [DeckPage.Pane: Rect] = [:]

    init(_ deck: DeckPage, in content: Rect) {
        // Half of 200 columns, with the line between the halves, is one less than 100.
        if content.columns >= 99, content.rows >= 18 {
            spread(
                content,
                deck.split,
                rows: max(deck.services.count, deck.nodes.count),
                services: deck.services.count
            )
        } else if content.columns >= 50, content.rows >= 14 {
            let (top, bottom) = content.splitTop((content.rows * 9 + 10) / 20)
            places[.services] = top
            places[deck.focus == .services ? .map : deck.focus] = bottom
        } else {
            places[deck.focus] = content
        }
    }

    private mutating func spread(_ content: Rect, _ split: DeckSplit, rows: Int, services: Int) {
        let wish = rows + 3
        let height = split.upper.map { max(5, content.rows * $0 / 100) }
        let (upper, rest) = content.splitTop(
            height ?? min(max(6, wish), content.rows * 2 / 5)
        )
        // The map needs a row a service, a heading and a legend; the log gets what is left.
        let mapWish = max(rest.rows / 3, min(services + 4, rest.rows * 2 / 3))
        // Without a frame a pane has no title.
        let least = PaneLayout.fewestFramedRows
        let mapRows = max(least, min(mapWish, rest.rows - least))
        let (middle, lower) = rest.splitTop(mapRows)
        let left = content.columns * split.left / 100
        let (services, nodes) = upper.splitLeft(left)
        let (map, events) = middle.splitLeft(left)
        places.merge([.services: services, .nodes: nodes, .map: map, .events: events]) { $1 }
        places[.logs] = lower
    }

    func rect(of pane: DeckPage.Pane) -> Rect {
        places[pane] ?? Rect(row: 0, column: 0, rows: 0, columns: 0)
    }
    func isVisible(_ pane: DeckPage.Pane) -> Bool { places[pane] != nil }
    /// The rows of a pane's table.
    func height(of pane: DeckPage.Pane) -> Int { PaneLayout(rect(of: pane)).tableBody.rows }
}
