import FoundationEssentials

/// The user's browser, if this terminal is on a screen that can show one.
enum Browser {
    /// Shows an address; whoever has no browser has read it.
    static func show(_ address: String) {
        let environment = ProcessInfo.processInfo.environment
        let displays = ["DISPLAY", "WAYLAND_DISPLAY"].compactMap { environment[$0] }
        guard displays.contains(where: { !$0.isEmpty }) else { return }
        // In a session of its own it outlives skep, and gets none of the terminal's signals.
        let script = "exec </dev/null >/dev/null 2>&1; setsid xdg-open \"$1\" &"
        let command = ChildCommand(words: ["sh", "-c", script, "sh", address])
        Task { _ = try? await command.run() }
    }
}
