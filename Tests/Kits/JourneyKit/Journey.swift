/// A script of a console user's actions and expected screens, with one step per line.
///
/// The same file serves as a test, a recording for the documentation, and a readable description.
package struct Journey: Hashable, Sendable {
    /// The comment on the first line.
    package var title: String
    package var steps: [JourneyStep]

    package init(title: String, steps: [JourneyStep]) {
        self.title = title
        self.steps = steps
    }
}

/// One line of a script.
package struct JourneyStep: Hashable, Sendable {
    /// The 1-based line number in the file.
    package var line: Int
    package var action: JourneyDeed

    package init(line: Int, action: JourneyDeed) {
        self.line = line
        self.action = action
    }
}

/// The action that a step performs or the condition that it waits for.
///
/// No step sleeps. A script continues as soon as the expected text is visible.
package enum JourneyDeed: Hashable, Sendable {
    /// A comment that describes the next part of the script to viewers.
    case caption(String)
    /// Sets the terminal size for the following steps.
    case size(columns: Int, rows: Int)
    /// Copies the idle demo cluster, before its update, into a directory.
    case cluster(String)
    /// Writes a file with the indented lines that follow.
    case file(name: String, text: String)
    /// `start` runs skep with a screen.
    ///
    /// `serve` runs it without one and waits until it responds.
    case start([String])
    case serve(name: String, arguments: [String])
    /// Stops a served engine.
    case stop(String)
    /// Types a key sequence such as `jj<enter>^d:q<esc>`.
    case keys(String)
    /// Selects the table row that starts with a name.
    case select(String)
    /// Replaces the content of a dialog's input field.
    case fill(String)
    /// Focuses a dialog's button and presses it.
    case agree(String)
    /// Waits until a screen row contains all these texts, or with `wait-not` until no row does.
    case wait([String])
    case waitNot([String])
    /// Checks the same conditions on the current frame without waiting.
    case expect([String])
    case expectNot([String])
    /// Runs a Docker command against the served engine and checks whether it succeeds.
    case docker([String], succeeds: Bool)
    /// Checks that one line of the last Docker command's output contains these texts, or that no
    /// line does.
    case output([String], isThere: Bool)
    /// Quits the console from the prompt and waits for a clean exit.
    case quit
    /// Waits for the program to exit with this code.
    case end(code: Int)
}

/// An error in parsing a script.
package struct JourneyProblem: Error, Hashable, Sendable, CustomStringConvertible {
    package let line: Int
    package let message: String

    package var description: String { "line \(line): \(message)" }
}
