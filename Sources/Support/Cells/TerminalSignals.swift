/// Terminal features other than drawing cells, each with its own setting.
package struct TerminalSignals: Hashable, Sendable {
    /// The escape sequence used to request a desktop notification.
    package enum Notification: String, Hashable, Sendable, CaseIterable {
        case none
        /// The OSC 9 sequence, supported by iTerm2, kitty, WezTerm, Windows Terminal and others.
        case osc9
        /// The OSC 777 sequence, supported by urxvt, foot, VTE and others.
        case osc777
    }

    package var ringsBell = false
    package var notification = Notification.none
    package var showsTitle = true
    package var usesClipboard = true

    package init() {}
}
