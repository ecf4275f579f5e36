import Reports

// Configuration checks that run before the console starts.

extension ConsoleModel {
    /// The names of the tables that have configurable columns.
    package static var tableNouns: [String] { tableKinds.map(\.noun) }

    private static let tableKinds: [TableKind] = [
        .nodes, .managers, .services(.all), .tasks(.all), .stacks, .networks, .configs, .secrets,
        .volumes(.all), .images,
    ]

    /// Validates the command name in a command line.
    ///
    /// Returns the error, or `nil` if the name is valid.
    package static func problem(ofCommandLine line: String) -> String? {
        let arguments = CommandArguments.split(
            PromptSpelling.withoutProgram(line.hasPrefix(":") ? String(line.dropFirst()) : line)
        )
        guard let first = arguments.first else { return "the command is empty" }
        do throws(PromptError) {
            if !Subcommands.contains(arguments) { _ = try CommandRegistry.command(first) }
            return nil
        } catch {
            return error.message
        }
    }

    /// Validates a table's columns.
    ///
    /// Returns the error, or `nil` if they are valid.
    package static func problem(ofColumns arguments: [String], in noun: String) -> String? {
        guard let kind = tableKinds.first(where: { $0.noun == noun }) else {
            return "unknown table \(noun)"
        }
        do throws(PromptError) {
            _ = try ColumnChoice(arguments, for: kind, now: [])
            return nil
        } catch {
            return error.message
        }
    }

    /// Returns the columns by table name.
    ///
    /// Configured columns override the last interactive choice.
    static func columnChoices(_ settings: ConsoleSettings) -> [String: [ColumnID]] {
        var choices = settings.memory.columns
        for kind in tableKinds {
            guard let arguments = settings.columns[kind.noun] else { continue }
            choices[kind.noun] = (try? ColumnChoice(arguments, for: kind, now: []))?.columns
        }
        return choices
    }
}
