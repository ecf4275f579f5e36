import ArgumentParser

/// The options of every command that opens a cluster.
struct ClusterOptions: ParsableArguments {
    /// The allowed simulation speeds, in cluster seconds per real second.
    static let speeds = 0.1...1_000.0

    @Option(
        name: .customLong("state"),
        help: ArgumentHelp(
            """
            Use the simulated or local cluster in this state directory. By default, skep stores \
            its clusters under $XDG_STATE_HOME/skep.
            """,
            valueName: "dir"
        ),
        completion: .directory
    )
    var statePath: String?

    @Option(
        help: ArgumentHelp(
            "Simulation speed from 0.1 to 1000, where 1 is real time.",
            valueName: "factor"
        )
    )
    var speed = 1.0

    @Option(
        help: ArgumentHelp(
            "Random seed for a new simulated cluster. (default: random)",
            valueName: "number"
        )
    )
    var seed: UInt64?

    func validate() throws {
        guard Self.speeds.contains(speed) else {
            throw ValidationError("--speed must be from 0.1 to 1000, not \(speed)")
        }
    }
}

/// Options for the console's appearance and permissions, for any kind of cluster.
///
/// All commands must share this group. The root command consumes its own options wherever they
/// appear, and a subcommand receives them only through the same group.
struct ViewOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            """
            Theme name or theme file. See `skep theme list`. (default: the configured theme, or \
            dark)
            """,
            valueName: "name|file"
        ),
        completion: .themes
    )
    var theme: String?

    @OptionGroup var readOnly: ReadOnlyOption

    @Flag(
        name: .customLong("plain"),
        help: "Print events line by line instead of opening the console."
    )
    var isPlain = false

    @Flag(name: .customLong("no-mouse"), help: "Disable mouse support.")
    var leavesMouse = false

    @Flag(
        name: .customLong("presenter"),
        help: "Show the pressed keys and captions, in a compact layout for a projector."
    )
    var isPresenting = false

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp(
            """
            View to open first, such as services/web/logs. In the console, :address shows the \
            address of a view. (default: the configured view, or the dashboard)
            """,
            valueName: "view"
        )
    )
    var address: String?

    func validate() throws {
        if isPlain, address != nil { throw ValidationError("--at cannot be used with --plain") }
    }
}

/// The options of every command that opens the console on a cluster hosted by skep.
struct ConsoleOptions: ParsableArguments {
    @OptionGroup var view: ViewOptions

    @OptionGroup var cluster: ClusterOptions

    @OptionGroup var serving: ServeOptions

    /// Rejects options that apply only to clusters hosted by skep.
    ///
    /// All commands share this group, because a subcommand cannot redefine an option of the root
    /// command.
    func refuseClusterOptions() throws {
        if cluster.statePath != nil || cluster.seed != nil {
            throw ValidationError("--state and --seed apply only to simulated and local clusters")
        }
        if serving.listen != nil || serving.directory != nil {
            throw ValidationError(
                "--listen and --listen-all apply only to simulated and local clusters"
            )
        }
        if serving.isPublishing {
            throw ValidationError("--publish applies only to simulated clusters")
        }
    }
}
