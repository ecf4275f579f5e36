import Basics
import Console
import ConsoleLoop
import POSIX
import Theming

/// Watches the configuration file and the active theme for changes.
///
/// It polls the files once a second, off the UI thread. File notifications are less reliable,
/// because an editor can replace a file and a directory can be a symlink.
struct ConfigWatch {
    private static let pause = Duration.seconds(1)
    /// The polling interval while a file is being written.
    private static let shortPause = Duration.milliseconds(100)

    let environment: SystemEnvironment
    /// Converts a configuration to console settings.
    let settings: @Sendable (UserConfig) -> ConsoleSettings
    /// Applies the settings that belong to the screen, such as mouse support.
    let apply: @Sendable (UserConfig) -> Void

    /// Posts changes until the task is canceled.
    func run(from start: UserConfig, post: @escaping ConsoleLoop.Post) async {
        var before = start
        var configuration = Watched(stamp(ofConfiguration: UserConfig.path))
        var activeTheme = environment.themeName
        var locations = ThemeLibrary.ofThisProgram.locations(ofThemeNamed: activeTheme)
        var theme = Watched(FileStamp(of: locations))
        var isBeingWritten = false
        while (try? await Task.sleep(for: isBeingWritten ? Self.shortPause : Self.pause)) != nil {
            if configuration.hasChanged(to: stamp(ofConfiguration: UserConfig.path)) {
                let read = UserConfig.load()
                if let problem = read.summary {
                    post(.misconfigured(SafeText(sanitizing: problem)))
                } else {
                    takeOver(read, after: before, post)
                    before = read
                }
            }
            let name = environment.themeName
            let isRewritten = name == activeTheme && theme.hasChanged(to: FileStamp(of: locations))
            if name != activeTheme || isRewritten {
                activeTheme = name
                // A modified theme may have a different base theme.
                locations = ThemeLibrary.ofThisProgram.locations(ofThemeNamed: activeTheme)
                theme = Watched(FileStamp(of: locations))
            }
            if isRewritten { post(.themeRequested(activeTheme)) }
            isBeingWritten = configuration.isMoving || theme.isMoving
        }
    }

    private func takeOver(_ read: UserConfig, after before: UserConfig, _ post: ConsoleLoop.Post) {
        let new = settings(read)
        apply(read)
        // Post the settings first, so that the theme notice uses the new language.
        post(.configured(new))
        // Keep a manually selected theme, unless the configured theme has changed.
        if new.themeName != settings(before).themeName {
            post(.themeRequested(new.themeName))
        }
    }

    private func stamp(ofConfiguration path: String?) -> FileStamp {
        FileStamp(of: path.map { [$0] } ?? [])
    }
}

/// The change-detection state of a polled file.
struct Watched {
    private var known: FileStamp
    private var last: FileStamp

    init(_ stamp: FileStamp) {
        known = stamp
        last = stamp
    }

    /// Whether a change has been seen but not reported, because the file may still be being
    /// written.
    var isMoving: Bool { last != known }

    /// Returns true once the file has changed and then stayed the same for one poll.
    mutating func hasChanged(to now: FileStamp) -> Bool {
        defer { last = now }
        guard now == last, now != known else { return false }
        known = now
        return true
    }
}
