import Cells

/// The biggest users.
enum UsageCommands {
    static let all: [Command] = [
        Command(
            "top [tasks|services|stacks|nodes] [cpu|mem|net|io]",
            "who uses most, live",
            docker: "docker stats",
            arguments: [.words(kinds.map(\.noun) + columns.map(\.0)), .words(columns.map(\.0))],
            counts: 0...2
        ) { model, call throws(CommandRefusal) in
            var kind = TableKind.tasks(.all)
            var column = ColumnID.cpuUsed
            for word in call.words {
                if let known = kinds.first(where: { $0.noun == word }) {
                    kind = known
                } else if let known = columns.first(where: { $0.0 == word }) {
                    column = known.1
                } else {
                    throw CommandRefusal(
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

/// The key for the columns of what is used.
enum UsageActions {
    static let all: [Action] = [
        Action(
            "usage",
            "CPU, memory, network and disk in use, or without them",
            keys: [.character("U")],
            in: [.table]
        ) { $0.toggleUsage() }
    ]
}
