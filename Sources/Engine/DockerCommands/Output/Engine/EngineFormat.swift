import GoTemplate
import SwarmModel

/// The `--format` option of `info` and `version`, which print partial output before a template
/// error.
struct EngineFormat {
    private let template: DockerTemplate
    private let type: String

    init(_ format: String, type: String, name: String = "") throws(DockerCommandError) {
        self.type = type
        do throws(TemplateError) {
            template = try DockerTemplate(format == "json" ? "{{json .}}" : format, name: name)
        } catch {
            throw DockerCommandError("template parsing error: \(error)", status: 64)
        }
    }

    func output(_ value: JSONValue) -> ShellRun.Outcome {
        let (text, error) = template.attempt(.data(value, .structure(type)))
        guard let error else { return ShellRun.Outcome(output: text + "\n") }
        return ShellRun.Outcome(DockerCommandError(error.description), after: text + "\n")
    }
}
