extension Grid {
    /// The glyphs as plain text, one line per row without trailing spaces, for tests that search
    /// for text.
    package var text: String {
        (0..<rows).map { row in
            var line = String(self.row(row).compactMap(\.character))
            while line.last == " " { line.removeLast() }
            return line
        }
        .joined(separator: "\n")
    }
}
