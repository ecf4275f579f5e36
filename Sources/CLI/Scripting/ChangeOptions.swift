import ArgumentParser

// The options that every command that changes a cluster spells the same way.

struct DryRunOption: ParsableArguments {
    @Flag(name: .customLong("dry-run"), help: "Show the expected result without making changes.")
    var isSet = false
}

struct TimeoutOption: ParsableArguments {
    @Option(
        name: .customLong("timeout"),
        help: ArgumentHelp(
            "Time out after this long, such as 90s or 5m. (default: no limit)",
            valueName: "duration"
        )
    )
    var limit: TimeLimit?
}

struct YesOption: ParsableArguments {
    @Flag(name: .shortAndLong, help: "Do not prompt for confirmation.")
    private var yes = false

    @Flag(help: .hidden)
    private var force = false

    var isSet: Bool { yes || force }
}
