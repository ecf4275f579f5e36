/// Generates the manual pages from the same definitions as `--help`.
struct Manual {
    private typealias Command = CommandReference
    private typealias Argument = CommandReference.Argument

    private let root: Command

    init() throws { root = try CommandReference() }

    /// All pages, each with its file name without the section suffix.
    var pages: [(name: String, text: String)] { pages(of: root) }

    private func pages(of command: Command) -> [(name: String, text: String)] {
        let own = (name: command.path.joined(separator: "-"), text: text(of: command))
        return [own] + command.children.flatMap { pages(of: $0) }
    }

    // MARK: - Page rendering in man(7) format

    private func text(of command: Command) -> String {
        let title = command.path.joined(separator: "-")
        var lines = [
            ".TH \(quoted(title.uppercased())) 1 \(quoted(BuildInfo.date)) "
                + "\(quoted("skep \(Skep.version)")) \(quoted("skep manual"))",
            ".SH NAME", "\(plain(title)) \\- \(plain(summary(of: command)))",
            ".SH SYNOPSIS", synopsis(of: command),
        ]
        if !command.paragraphs.isEmpty {
            lines += [".SH DESCRIPTION"] + command.paragraphs.flatMap { [".PP", plain($0)] }
        }
        for (title, subcommands) in command.commandGroups {
            lines.append(".SH \(title.uppercased())")
            for subcommand in subcommands {
                let name = subcommand.path.joined(separator: "-")
                lines += [".TP", "\\fB\(plain(name))\\fR(1)", plain(subcommand.abstract ?? "")]
            }
        }
        if !command.positionals.isEmpty {
            lines += [".SH ARGUMENTS"] + command.positionals.flatMap { entry(for: $0) }
        }
        for (title, options) in command.optionGroups {
            lines += [".SH \(title.uppercased())"] + options.flatMap { entry(for: $0) }
        }
        if !command.examples.isEmpty {
            lines += [".SH EXAMPLES", ".nf"] + command.examples.map { option($0) } + [".fi"]
        }
        if command.path.count == 1 { lines += Self.files }
        return lines.joined(separator: "\n") + "\n"
    }

    /// Returns the abstract without its trailing period, as is usual in man pages.
    private func summary(of command: Command) -> String {
        let message = command.abstract ?? ""
        return message.hasSuffix(".") ? String(message.dropLast()) : message
    }

    private func synopsis(of command: Command) -> String {
        var arguments = ["\\fB\(plain(command.path.joined(separator: " ")))\\fR"]
        arguments.append("[\\fIoptions\\fR]")
        for value in command.positionals {
            let name = "\\fI\(plain(value.valueName ?? ""))\\fR" + (value.isRepeating ? " ..." : "")
            arguments.append(value.isOptional ? "[\(name)]" : name)
        }
        if !command.children.isEmpty { arguments.append("[\\fIcommand\\fR]") }
        return arguments.joined(separator: " ")
    }

    private func entry(for argument: Argument) -> [String] {
        let value = "\\fI\(plain(argument.valueName ?? ""))\\fR"
        let names = argument.flags.map { "\\fB\(option($0))\\fR" }
        var head = names.joined(separator: ", ")
        if argument.kind == "positional" { head = value }
        if argument.kind == "option" { head += " \(value)" }
        var lines = [".TP", head, plain(argument.summary)]
        if let discussion = argument.discussion, !discussion.isEmpty {
            lines += [".IP", plain(discussion)]
        }
        return lines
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
