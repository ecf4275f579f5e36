import ArgumentParser
import Basics
import Grammar
import Operations
import Procedures
import Reports
import SwarmModel

struct LabelCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "label",
        abstract: "Add or remove labels of a node or a service.",
        discussion: """
            If a node and a service have the same name, put node or service before it.

            Examples:
              skep label node3 zone=b
              skep label service web team-
            """
    )

    @Argument(
        help: ArgumentHelp(
            "Name, followed by KEY=VALUE to set a label or KEY- to remove it.",
            valueName: "name and labels"
        ),
        completion: .nodes
    )
    var words: [String]

    @OptionGroup var options: UpdateOptions

    func validate() throws { _ = try KeyEdit.parse(words.last ?? "") }

    func run(in console: HostingConsole?) async throws {
        try await options.run(SetLabels(words), in: console)
    }
}
