import ArgumentParser
import Basics
import Cells

/// The output of `--help`.
///
/// ArgumentParser's own layout lists the options before the commands, and cannot be changed.
struct HelpPage {
    private static let width = 80
    /// The column at which descriptions start.
    private static let descriptionColumn = 26

    private let command: CommandReference

    init(_ command: CommandReference) { self.command = command }

    /// Returns `nil` unless the error is ArgumentParser's request to print help.
    init?(requestedBy error: any Error) {
        guard Skep.exitCode(for: error).isSuccess else { return nil }
        // The error type is private, so the command is read from the usage line of its message.
        let lines = Skep.fullMessage(for: error).split(separator: "\n")
        guard let usage = lines.first(where: { $0.hasPrefix("USAGE: ") }),
            var command = try? CommandReference()
        else { return nil }
        for word in usage.split(separator: " ").dropFirst(2) {
            guard let child = command.child(named: String(word)) else { break }
            command = child
        }
        self.command = command
    }

    var text: String {
        let name = command.path.joined(separator: " ")
        let aliases = (command.aliases ?? []).map { "  " + $0 }
        let commands = command.commandGroups.map { title, commands in
            section(title, commands.flatMap { row($0.commandName, [$0.abstract]) })
        }
        let arguments = command.positionals.flatMap {
            row(placeholder($0), [$0.summary, $0.discussion])
        }
        // The root's shared options are those of `skep demo`, whose help lists them.
        let groups = command.optionGroups.filter { command.path.count > 1 || $0.title == "Options" }
        let options = groups.map { title, options in
            section(title, options.flatMap { row(label($0), [$0.summary, $0.discussion]) })
        }
        var blocks = [wrap(command.abstract ?? ""), usage(name)] + commands
        blocks += command.paragraphs.map { wrap($0) }
        blocks += [section("Aliases", aliases), section("Examples", command.examples)]
        blocks += [section("Arguments", arguments)] + options
        if !commands.isEmpty { blocks.append(["Run `\(name) COMMAND --help` for details."]) }
        return blocks.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
            .joined(separator: "\n\n")
    }

    private func usage(_ name: String) -> [String] {
        let arguments = command.positionals.map {
            let text = placeholder($0) + ($0.isRepeating ? "..." : "")
            return $0.isOptional ? "[\(text)]" : text
        }
        let subcommand = command.children.isEmpty ? [] : ["[COMMAND]"]
        return [(["Usage:", name] + subcommand + ["[OPTIONS]"] + arguments).joined(separator: " ")]
    }

    private func placeholder(_ argument: CommandReference.Argument) -> String {
        (argument.valueName ?? "").uppercased()
    }

    private func label(_ option: CommandReference.Argument) -> String {
        option.flags.joined(separator: ", ")
            + (option.kind == "option" ? " " + placeholder(option) : "")
    }

    private func section(_ title: String, _ lines: [String]) -> [String] {
        lines.isEmpty ? [] : [title + ":"] + lines
    }

    /// A label with its description next to it, or below it if the label is too long.
    private func row(_ label: String, _ paragraphs: [String?]) -> [String] {
        let column = command.path.count == 1 && !label.hasPrefix("-") ? 16 : Self.descriptionColumn
        var lines = paragraphs.compactMap(\.self).flatMap { wrap($0, indent: column) }
        let head = "  " + label
        guard head.count + 2 <= column, !lines.isEmpty else { return [head] + lines }
        lines[0] = head + lines[0].dropFirst(head.count)
        return lines
    }

    private func wrap(_ text: String, indent: Int = 0) -> [String] {
        text.split(separator: "\n")
            .flatMap { SafeText(sanitizing: String($0)).wrapped(toWidth: Self.width - indent) }
            .map { String(repeating: " ", count: indent) + $0.string }
    }
}
