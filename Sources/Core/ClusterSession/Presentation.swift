/// The size of a console and its presenter bar, as a recording stores them.
package struct Presentation: Hashable, Codable, Sendable {
    package var columns: Int
    package var rows: Int
    package var isPresenting = false
    package var caption = ""
    /// The names of the recent keys, oldest first.
    package var keys: [String] = []
    /// What the last key did.
    package var action = ""

    package init(columns: Int, rows: Int) {
        self.columns = columns
        self.rows = rows
    }
}
