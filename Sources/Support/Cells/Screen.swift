package import Basics

/// An input event from the terminal.
package enum InputEvent: Hashable, Sendable {
    case key(Key)
    case mouse(MouseEvent)
    /// The complete text of one bracketed paste.
    case paste(SafeText)
    case resize(Size)
    /// The program returned to the foreground after being suspended.
    case resumed
    /// The terminal was closed, and no more events follow.
    case endOfInput
}

/// The console's interface to a terminal, which produces events and displays frames.
package protocol Screen: Sendable {
    /// The current size of the terminal, in cells.
    var size: Size { get }
    /// The user's input events in order.
    ///
    /// The stream supports one consumer and ends after ``close()``.
    var events: AsyncStream<InputEvent> { get }
    /// Schedules a frame for display, dropping older frames that have not been displayed yet.
    func show(_ grid: Grid)
    /// Copies text to the terminal's clipboard with OSC 52, which not every terminal supports.
    func copy(_ text: String)
    /// Sets the title of the terminal window, if there is a window.
    func show(title: SafeText)
    /// Sends a notification to the user, if notifications are enabled.
    func notify(_ message: SafeText)
    /// Returns the terminal to the shell until the user resumes with `fg`.
    func suspend()
    /// Restores the terminal and ends the event stream.
    ///
    /// Repeated calls have no effect.
    func close()
}
