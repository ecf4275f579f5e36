package import Basics

/// What comes from the terminal.
package enum InputEvent: Hashable, Sendable {
    case key(Key)
    case mouse(MouseEvent)
    /// Text pasted with the terminal's bracketed paste, as one piece.
    case paste(SafeText)
    case resize(Size)
    /// The program is in the foreground again after a suspension.
    case resumed
    /// The terminal went away; nothing follows.
    case endOfInput
}

/// A terminal, as the console sees it: events come out, frames go in.
package protocol Screen: Sendable {
    /// The size now.
    var size: Size { get }
    /// Everything the user does, in order; ends after ``close()``. For one reader.
    var events: AsyncStream<InputEvent> { get }
    /// Has each key offered to `shortcut` on the thread that reads it, where the screen has one.
    func offerKeys(to shortcut: @escaping KeyShortcut)
    /// Shows a frame soon. Only the newest counts; older ones that were not shown are dropped.
    func show(_ grid: Grid)
    /// Asks the terminal to put a text on its clipboard (OSC 52); not every terminal does.
    func copy(_ text: String)
    /// Names the terminal's window, where it has one.
    func show(title: SafeText)
    /// Tells a user who may be looking elsewhere, as far as that is wanted.
    func notify(_ words: SafeText)
    /// Gives the terminal back to the shell until the user returns (`fg`).
    func suspend()
    /// Restores the terminal and ends the events. Later calls do nothing.
    func close()
}

/// Deals with a key at once, and says whether it did; if not, the key comes as an event.
///
/// `sent` is how many events there were so far: a key must not overtake one of them.
package typealias KeyShortcut = @Sendable (Key, _ sent: Int) -> Bool

extension Screen {
    package func offerKeys(to shortcut: @escaping KeyShortcut) {}
}
