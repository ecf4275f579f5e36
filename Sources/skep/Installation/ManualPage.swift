import ArgumentParser
import FoundationEssentials

/// Generates the manual pages from the same definitions as `--help`.
struct Manual {
    /// ArgumentParser's JSON help dump.
    private struct Description: Decodable { let command: Command }

    private struct Command: Decodable {
        let commandName: String
        let abstract: String?
        let discussion: String?
        let superCommands: [String]?
        let subcommands: [Command]?
        let arguments: [Argument]?

        var path: [String] { (superCommands ?? []) + [commandName] }
    }

    private struct Argument: Decodable {
        struct Name: Decodable {
            let kind: String
            let name: String
            var text: String { (kind == "long" ? "--" : "-") + name }
        }

        let kind: String
        let shouldDisplay: Bool
        let isOptional: Bool
        let isRepeating: Bool
        let names: [Name]?
        let valueName: String?
        let defaultValue: String?
        let abstract: String?
        let discussion: String?
    }

    private let root: Command

    init() throws {
        let text = Data(Skep._dumpHelp().utf8)
        root = try JSONDecoder().decode(Description.self, from: text).command
    }

    /// All pages, each with its file name without the section suffix.
    var pages: [(name: String, text: String)] { pages(of: root) }

    private func pages(of command: Command) -> [(name: String, text: String)] {
        let own = (name: command.path.joined(separator: "-"), text: text(of: command))
        let others = (command.subcommands ?? []).filter { $0.commandName != "help" }
        return [own] + others.flatMap { pages(of: $0) }
    }

    // MARK: - Page rendering in man(7) format

    private func text(of command: Command) -> String {
        let title = command.path.joined(separator: "-")
        let shown = (command.arguments ?? []).filter(\.shouldDisplay)
        var lines = [
            ".TH \(quoted(title.uppercased())) 1 \(quoted(BuildInfo.date)) "
                + "\(quoted("skep \(Skep.version)")) \(quoted("skep manual"))",
            ".SH NAME", "\(plain(title)) \\- \(plain(summary(of: command)))",
            ".SH SYNOPSIS", synopsis(of: command, shown),
        ]
        let rows: [String] = (command.discussion ?? "").split(separator: "\n").map { String($0) }
        let heading = rows.firstIndex(of: "Examples:") ?? rows.count
        if heading > 0 {
            lines += [".SH DESCRIPTION"] + paragraphs(rows[..<heading].joined(separator: "\n"))
        }
        let values = shown.filter { $0.kind == "positional" }
        if !values.isEmpty { lines += [".SH ARGUMENTS"] + values.flatMap { entry(for: $0) } }
        let options = shown.filter { $0.kind != "positional" }
        if !options.isEmpty { lines += [".SH OPTIONS"] + options.flatMap { entry(for: $0) } }
        let subcommands = (command.subcommands ?? []).filter { $0.commandName != "help" }
        if !subcommands.isEmpty {
            lines.append(".SH COMMANDS")
            for subcommand in subcommands {
                let name = subcommand.path.joined(separator: "-")
                lines += [".TP", "\\fB\(plain(name))\\fR(1)", plain(subcommand.abstract ?? "")]
            }
        }
        if heading < rows.count {
            lines += [".SH EXAMPLES", ".nf"]
            for example in rows[(heading + 1)...] { lines.append(option(example)) }
            lines.append(".fi")
        }
        if command.superCommands == nil { lines += Self.files }
        return lines.joined(separator: "\n") + "\n"
    }

    /// Returns the abstract without its trailing period, as is usual in man pages.
    private func summary(of command: Command) -> String {
        let words = command.abstract ?? ""
        return words.hasSuffix(".") ? String(words.dropLast()) : words
    }

    private func synopsis(of command: Command, _ shown: [Argument]) -> String {
        var words = ["\\fB\(plain(command.path.joined(separator: " ")))\\fR"]
        if shown.contains(where: { $0.kind != "positional" }) { words.append("[\\fIoptions\\fR]") }
        for value in shown where value.kind == "positional" {
            let name = "\\fI\(plain(value.valueName ?? ""))\\fR" + (value.isRepeating ? " ..." : "")
            words.append(value.isOptional ? "[\(name)]" : name)
        }
        if command.subcommands?.isEmpty == false, command.arguments?.isEmpty == false {
            words.append("[\\fIcommand\\fR]")
        }
        return words.joined(separator: " ")
    }

    private func entry(for argument: Argument) -> [String] {
        let value = "\\fI\(plain(argument.valueName ?? ""))\\fR"
        let names = (argument.names ?? []).map { "\\fB\(option($0.text))\\fR" }
        var head = names.joined(separator: ", ")
        if argument.kind == "positional" { head = value }
        if argument.kind == "option" { head += " \(value)" }
        let standard = argument.defaultValue.map { " (default: \($0))" } ?? ""
        var lines = [".TP", head, plain((argument.abstract ?? "") + standard)]
        if let discussion = argument.discussion, !discussion.isEmpty {
            lines += [".IP", plain(discussion)]
        }
        return lines
    }

    private func paragraphs(_ text: String) -> [String] {
        text.split(separator: "\n").flatMap { [".PP", plain(String($0))] }
    }

    // MARK: - Escaping for roff

    private func plain(_ text: String) -> String {
        let safe = text.replacing("\\", with: "\\e").replacing("\n", with: " ")
        // roff treats a line that starts with these characters as a request.
        return safe.hasPrefix(".") || safe.hasPrefix("'") ? "\\&" + safe : safe
    }

    /// Escapes hyphens, so that the rendered text can be pasted into a shell.
    private func option(_ text: String) -> String { plain(text).replacing("-", with: "\\-") }

    private func quoted(_ text: String) -> String { "\"\(plain(text))\"" }

    private static let files = """
        .SH FILES
        .TP
        .I ~/.config/skep/config.yml
        The configuration file. Run \\fBskep config template\\fR to print a template.
        .TP
        .I ~/.config/skep/themes
        Custom themes.
        .TP
        .I ~/.local/state/skep
        The state directory, which holds the saved cluster and table layouts.
        .SH SEE ALSO
        .BR docker (1)
        """.split(separator: "\n").map(String.init)
}
