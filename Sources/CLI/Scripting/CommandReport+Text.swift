import Basics
import DockerCommands
import GoTemplate
import Procedures
import SwarmModel

extension CommandReport {
    /// Renders the output, including the trailing newline.
    ///
    /// - Parameters:
    ///   - form: the output format.
    ///   - ansi: colors for the table.
    ///   - isShown: whether the output goes to a terminal, which also hides invisible characters.
    /// - Returns: the text for stdout.
    /// - Throws: an error if the template fails.
    func text(_ form: OutputFormat, ansi: ANSIColors, isShown: Bool) throws -> TerminalText {
        var lines: [String]
        switch form {
        case .table:
            let lines = table.map {
                TerminalText(joining: $0.map { ansi.paint($0.text, $0.color) }) + "\n"
            }
            return TerminalText(joining: lines)
        case .names: lines = quietLines ?? rows.map(\.name)
        case .json: lines = [try OrderedJSON.indented(document)]
        case .lines: lines = try rows.map { try OrderedJSON.compact(JSONValue.object($0.json)) }
        case .template(let template):
            do throws(TemplateError) {
                lines = try template.texts(of: rows.map { .object($0.json) })
            } catch {
                throw RunError(error)
            }
        }
        if isShown {
            lines = lines.flatMap { $0.split(separator: "\n", omittingEmptySubsequences: false) }
                .map { SafeText(sanitizing: String($0)).string }
        }
        return TerminalText(lines.map { $0 + "\n" }.joined())
    }
}
