package import Basics
import Cells
package import ClusterSession
package import Reports
package import SwarmModel
import SwarmStore

/// One of the console's tables as plain text, for a subcommand.
package struct PrintedTable {
    package struct Row {
        package let name: String
        package let reference: ObjectReference
        package let cells: [String]
        /// All columns, with keys such as `Name` and `ID`.
        package let fields: [(key: String, value: String)]
    }

    package private(set) var titles: [String] = []
    package private(set) var rows: [Row] = []

    /// Shows the table that the prompt opens for a command and its argument.
    package init(
        _ command: String,
        of name: String?,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(PromptError) {
        var model = ConsoleModel(settings: ConsoleSettings())
        _ = model.update(.time(now))
        _ = model.update(.snapshot(snapshot))
        _ = try model.run(words: [command, name].compactMap(\.self))
        model.refreshLists()
        let usual = Set(model.table?.list.entries.map(\.reference) ?? [])
        model.changeTable { $0.showsFinished = true }
        model.refreshLists()
        guard let table = model.table, let cluster = model.cluster else { return }
        let reader = RowReader(
            cluster: cluster,
            rollouts: model.shownRollouts,
            now: snapshot.now,
            usage: model.usage.history
        ).reading(table.kind)
        var jsonReader = reader
        jsonReader.countsLostTasks = true
        let shown = table.columns.filter { !$0.id.isMeasured }
        titles = shown.map(\.title.string)
        rows = table.list.entries.compactMap { entry in
            guard let subject = cluster.subject(entry.reference) else { return nil }
            guard usual.contains(entry.reference) || Self.isUnreplaced(subject, in: cluster) else {
                return nil
            }
            func value(_ column: Column) -> String {
                let cell = jsonReader.cell(column.id, of: subject)
                return TableExport.plain(cell.original ?? cell.text.string, column.id)
            }
            let fields = table.kind.columns.filter { !$0.id.isMeasured && $0.id != .id }.map {
                column in
                (
                    column.title.string.split { !$0.isLetter }.map {
                        $0.prefix(1) + $0.dropFirst().lowercased()
                    }.joined(), value(column)
                )
            }
            return Row(
                name: cluster.name(of: entry.reference).string,
                reference: entry.reference,
                cells: shown.map {
                    TableExport.plain(reader.cell($0.id, of: subject).text.string, $0.id)
                },
                fields: [("ID", entry.reference.fullID)] + fields
            )
        }
    }

    /// Whether a row is the last task of its slot, and Swarm did not stop it.
    private static func isUnreplaced(_ subject: RowSubject, in cluster: ClusterState) -> Bool {
        guard case .task(let task) = subject, task.state != .shutdown else { return false }
        return cluster.store.currentTask(of: task.serviceID, in: task.slotKey)?.id == task.id
    }
}
