/// A mouse action and its position.
package struct MouseEvent: Hashable, Sendable {
    package enum Action: Hashable, Sendable {
        /// The left button was pressed, dragged or released.
        case press, drag, release
        case wheelUp, wheelDown
    }

    package var action: Action
    package var position: Position

    package init(_ action: Action, at position: Position) {
        self.action = action
        self.position = position
    }

    /// Parses an SGR mouse report without its prefix, such as `0;12;5M`.
    ///
    /// - Returns: `nil` for other buttons and for invalid reports.
    package init?(report: some BidirectionalCollection<UInt8>) {
        guard let last = report.last, last == UInt8(ascii: "M") || last == UInt8(ascii: "m") else {
            return nil
        }
        let parts = report.dropLast().split(separator: UInt8(ascii: ";"))
        let numbers = parts.compactMap { Int(String(decoding: $0, as: UTF8.self)) }
        guard parts.count == 3, numbers.count == 3, numbers[1] > 0, numbers[2] > 0 else {
            return nil
        }
        // The Shift, Meta and Control modifiers add 4, 8 and 16.
        switch (numbers[0] & ~0b1_1100, last == UInt8(ascii: "M")) {
        case (0, true): action = .press
        case (0, false): action = .release
        case (32, true): action = .drag
        case (64, true): action = .wheelUp
        case (65, true): action = .wheelDown
        default: return nil
        }
        position = Position(row: numbers[2] - 1, column: numbers[1] - 1)
    }
}
