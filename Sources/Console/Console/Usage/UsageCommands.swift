import Cells
import Localization
import Reports

/// The console command that ranks objects by resource usage.
enum UsageCommands {
    static let all: [Command] = [
        Command(
            "top [tasks|services|stacks|nodes] [cpu|mem|net|io]",
            "show live resource usage, highest first",
            docker: "docker stats",
            arguments: [
                .arguments(kinds.map(\.noun) + columns.map(\.0)), .arguments(columns.map(\.0)),
            ],
            counts: 0...2
        ) { model, call throws(PromptError) in
            var kind = TableKind.tasks(.all)
            var column = ColumnID.cpuUsed
            for word in call.arguments {
                if let known = kinds.first(where: { $0.noun == word }) {
                    kind = known
                } else if let known = columns.first(where: { $0.0 == word }) {
                    column = known.1
                } else {
                    throw PromptError(
                        "usage: top [tasks|services|stacks|nodes] [cpu|mem|net|io]"
                    )
                }
            }
            return model.openTop(kind, by: column)
        }
    ]

    private static let kinds: [TableKind] = [.tasks(.all), .services(.all), .stacks, .nodes]
    private static let columns = UsageRanking.Figure.allCases.map { ($0.rawValue, $0.column) }
}

/// The key binding for the usage columns.
enum UsageActions {
    static let all: [Action] = [
        Action(
            "usage",
            "Show or hide all usage columns: CPU, memory, network and disk",
            keys: [.character("U")],
            in: [.table]
        ) { $0.toggleUsage() },
        Action(
            "sort.cpu",
            "Sort by CPU usage",
            keys: [.character("C")],
            in: [.nodes, .services, .tasks, .stacks],
            isAboutSelection: false
        ) { $0.sortByUsage(.cpuUsed) },
        // On nodes, the key changes the role, which lesson files rely on.
        Action(
            "sort.memory",
            "Sort by memory usage",
            keys: [.character("M")],
            in: [.services, .tasks, .stacks],
            isAboutSelection: false
        ) { $0.sortByUsage(.memoryUsed) },
    ]
}
