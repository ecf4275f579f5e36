package import ClusterSession

/// Where a procedure reports its work and asks its questions: a shell or a console.
package protocol FrontEnd: Sendable {
    /// The console that shows the output, or `nil` in a shell.
    var console: HostingConsole? { get }
    var canAsk: Bool { get }

    /// Updates the progress text, and the completed `fraction` that a console draws as a bar.
    func show(_ text: String, fraction: Double?)
    /// Updates the progress text. A log gets the `changes` since the last call instead.
    func show(_ text: String, changes: [String])
    /// Clears the progress text.
    func end()

    /// Prints a permanent line, unless in quiet mode.
    func note(_ text: String)
    func warn(_ text: String)
    /// Prints a warning that both a preview and the change itself can report.
    func warnOnce(_ text: String)
    func print(_ report: CommandReport) throws
    /// Passes on the output of the user's own command.
    func write(output: [LogLine])
    func write(archive: [UInt8]) throws

    /// Returns the line that the user types, or throws an error that names `flag` in a script.
    func response(to question: String, flag: String) async throws -> String
}

extension FrontEnd {
    package func show(_ text: String) { show(text, fraction: nil) }

    /// Prints the last lines of a procedure, except for its error.
    package func print(_ outcome: Outcome) throws {
        console?.channel.record(outcome)
        for step in outcome.completed { warn("completed before the failure: \(step)") }
        for step in outcome.skipped { warn("not applied: \(step)") }
        if let step = outcome.unanswered { warn("may have been applied (no response): \(step)") }
        for line in outcome.lines { warn(line) }
        if let report = outcome.report { try print(report) }
        if let next = outcome.nextStep { note(next) }
    }

    /// Whether a console will ask the user to confirm what the procedure prints.
    var needsConfirmation: Bool { console?.needsConfirmation == true }

    /// Whether a console's user has asked to stop after the current step.
    var isStopped: Bool { console?.channel.isStopped == true }

    /// Asks in a console, but never in a shell.
    func confirm(_ question: String, typing name: String? = nil) async throws {
        if needsConfirmation { try await console?.confirm(question, typing: name) }
    }

    func ask(_ question: String) async throws -> Bool {
        if let console {
            try await console.confirm(question)
            return true
        }
        return ["y", "yes"].contains(
            try await response(to: question + " [y/N]", flag: "--yes").lowercased()
        )
    }
}
