import Basics
import Cells
import Localization
import Reports
import SwarmModel

/// Console commands for the display: columns, export and the clipboard.
enum PictureCommands {
    static let all: [Command] = [
        Command(
            "columns [COLUMN …]",
            "choose the table's columns: names, +name or -name; no arguments restores the defaults",
            arguments: [.column],
            counts: 0...20
        ) { model, call throws(PromptError) in
            try model.chooseColumns(call.arguments)
            return []
        },
        Command(
            "export csv|json [FILE]",
            "write the filtered and sorted rows to a file; export! overwrites an existing file",
            arguments: [.arguments(TableExport.Form.allCases.map(\.rawValue)), .file],
            counts: 1...2,
            takesForce: true
        ) { model, call throws(PromptError) in
            guard let form = TableExport.Form(rawValue: call.word(0)) else {
                throw PromptError("usage: export csv|json [FILE]")
            }
            return try model.export(form, call: call)
        },
        Command(
            "copy [name|id|row|screen]",
            "copy to the terminal's clipboard (OSC 52)",
            arguments: [.arguments(["id", "name", "row", "screen"])],
            counts: 0...1
        ) { model, call throws(PromptError) in
            switch call.word(0) {
            case "", "name": return model.copyEffect()
            case "id":
                guard let selection = model.selection else {
                    throw PromptError("nothing is selected")
                }
                return model.copy(selection.fullID)
            case "row": return model.copy(try model.rowText())
            case "screen": return model.copy(view(model, size: model.size).text)
            default: throw PromptError("usage: copy [name|id|row|screen]")
            }
        },
        Command(
            "fields [NAME …]",
            "choose the fields to show from JSON log lines; use a.b for nested fields",
            arguments: [.text],
            counts: 0...20
        ) { model, call throws(PromptError) in
            try model.chooseLogFields(call.arguments)
            return []
        },
        Command("freeze", "freeze or unfreeze the display") {
            model,
            _ throws(PromptError) in
            model.toggleFreeze()
            return []
        },
        Command(
            "swarm",
            "show the swarm's settings and join tokens",
            aliases: ["settings"],
            docker: "docker info"
        ) { model, _ throws(PromptError) in
            model.openText(.swarm(reveals: false))
        },
        Command(
            "events",
            "show cluster events, newest first",
            docker: "docker events"
        ) { model, _ throws(PromptError) in
            model.openText(.events)
        },
        Command("messages", "show recent console messages, newest first") {
            model,
            _ throws(PromptError) in
            model.openText(.messages)
        },
        Command("aliases", "list built-in and custom command aliases", aliases: ["alias"]) {
            model,
            _ throws(PromptError) in
            model.openText(.aliases)
        },
    ]
}

extension ConsoleModel {
    /// Returns the selected row's cells, separated by tabs.
    fileprivate func rowText() throws(PromptError) -> String {
        guard let table, let selection = table.selection, let cluster = shownCluster,
            let subject = cluster.subject(selection)
        else { throw PromptError("nothing is selected") }
        let reader = RowReader(
            cluster: cluster,
            rollouts: shownRollouts,
            now: clusterNow,
            usage: usage.history
        )
        .reading(table.kind)
        return table.columns.map { reader.cell($0.id, of: subject).text.string }
            .joined(separator: "\t")
    }
}
