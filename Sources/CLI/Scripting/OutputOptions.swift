import ArgumentParser
import DockerCommands
import GoTemplate
import Procedures

/// The output options of non-interactive commands.
struct OutputOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Output format: table, json, jsonl (one object per line) or a Go template.",
            discussion: "A template, such as '{{.Name}} {{.State}}', is applied to each object.",
            valueName: "format"
        )
    )
    var format = "table"

    @Flag(name: .shortAndLong, help: "Print only names, and hide progress.")
    var quiet = false

    @Flag(
        name: .customLong("no-color"),
        help: "Disable colors. Setting NO_COLOR has the same effect."
    )
    var noColor = false

    @Flag(help: "Print the values that look like credentials, instead of masking them.")
    var showCredentials = false

    func validate() throws { _ = try form }

    /// The parsed `--format` value.
    var form: OutputFormat {
        get throws {
            switch format {
            case "table": return .table
            case "json": return .json
            case "jsonl": return .lines
            default: break
            }
            guard format.contains("{{") else {
                throw ValidationError(
                    """
                    invalid format \(format): use table, json, jsonl or a template such as \
                    '{{.Name}}'
                    """
                )
            }
            do throws(TemplateError) {
                return .template(try OutputTemplate(format))
            } catch {
                throw ValidationError("--format: \(error.description)")
            }
        }
    }

    /// Clears the progress line and prints the output to stdout.
    ///
    /// - Returns: false if the reader has closed the pipe.
    /// - Throws: a write error. A closed pipe is not an error.
    @discardableResult
    func print(_ response: CommandReport, after progress: ProgressLine) throws -> Bool {
        progress.end()
        progress.markReported()
        let terminal = progress.standardOutput
        let ansi = ANSIColors(isColored: terminal.isColored && !noColor)
        let text = try response.text(
            quiet && format == "table" ? .names : form,
            ansi: ansi,
            isShown: terminal.isTerminal
        )
        return try progress.write(text)
    }
}

/// The supported output formats.
enum OutputFormat {
    case table, json, lines, names
    case template(OutputTemplate)
}
