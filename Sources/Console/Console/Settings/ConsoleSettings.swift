package import Basics
package import Localization

/// A user-defined alias for a console command.
package struct CommandAlias: Hashable, Sendable {
    package var name: String
    /// The command without its leading colon.
    ///
    /// Arguments typed after the alias are appended.
    package var line: String
    package init(name: String, line: String) {
        self.name = name
        self.line = line
    }
}

/// The settings that the console starts with.
package struct ConsoleSettings: Hashable, Sendable {
    /// Whether all actions that change the cluster are rejected.
    package var isReadOnly: Bool
    /// The themes that `:theme` offers.
    package var themeNames: [String]
    package var themeName: String
    /// The command that opens the first screen, such as `deck` or `services`.
    package var startScreen: String
    /// The skep version, shown in the header and the help.
    package var version: String
    /// The user and the machine, which other operators see as the owner of an operation.
    package var author: String?
    package var aliases: [CommandAlias] = []
    /// The Docker contexts that can be opened in a tab.
    package var contexts: [String] = []
    package var keymap = Keymap.standard
    /// Whether tips for new users, such as which key opens the help, are shown.
    package var showsHints = false
    package var language = Language.english
    /// The offset of local time from UTC, in seconds.
    package var secondsFromGMT = 0
    /// Custom columns by table name, such as `services`.
    package var columns: [String: [String]] = [:]

    /// The available lessons and the user's progress, or `nil` if they are not loaded yet.
    package var lessons: [LessonEntry]?

    /// Whether the nodes are polled for CPU and memory usage without being asked.
    package var showsGauges = false
    /// Keys that follow each other within this time can be text that was not meant for the console.
    package var typingInterval = Duration.zero
    /// Whether presenter mode is on at the start.
    package var isPresenting = false
    /// Whether a replay opens the screens that were recorded.
    package var followsRecording = true
    /// Whether the console may write to the clipboard through the terminal.
    package var usesClipboard = true

    /// Whether the cluster's saved state is deleted when the console exits, as for a demo.
    package var isForgotten = false
    /// The start time of a resumed cluster, or `nil` for a new cluster.
    package var resumedSince: WallTime?

    /// The table layouts saved by the previous session.
    package var memory = SavedLayouts()

    package init(
        readOnly: Bool = false,
        themeNames: [String] = [],
        themeName: String = "",
        startScreen: String = "deck",
        version: String = ""
    ) {
        isReadOnly = readOnly
        self.themeNames = themeNames
        self.themeName = themeName
        self.startScreen = startScreen
        self.version = version
    }
}
