import FoundationEssentials
import Procedures

/// Opens URLs in the user's browser if there is a graphical display.
enum Browser {
    /// Opens a URL.
    ///
    /// Without a display this is a no-op, since the URL is also shown on screen.
    static func show(_ address: String) {
        let environment = ProcessInfo.processInfo.environment
        let displays = ["DISPLAY", "WAYLAND_DISPLAY"].compactMap { environment[$0] }
        guard displays.contains(where: { !$0.isEmpty }) else { return }
        // In its own session, the browser outlives skep and receives no terminal signals.
        let script = "exec </dev/null >/dev/null 2>&1; setsid xdg-open \"$1\" &"
        let command = ChildCommand(arguments: ["sh", "-c", script, "sh", address])
        Task { _ = try? await command.run() }
    }
}
