// Made by lessons/embed.sh.

/// The files of all lessons.
enum LessonTexts {
    /// By their paths.
    static let all = [
        lesson01onemachine,
        lesson02firstservice,
        lesson03update,
        lesson04networks,
        lesson05ports,
        lesson06stacks,
        lesson07configs,
        lesson08secrets,
        lesson09volumes,
        lesson10releases,
        lesson11failedrelease,
        lesson12fivemachines,
        lesson20halfarelease,
        lesson21nobedforthedatabase,
        lesson22greenlamps,
        lesson23searchisnowhere,
        lesson24thepasswordendsatnoon,
        lesson25nobodyleads,
        lesson26stillwaiting,
        lesson27nobodytriesanymore,
        lesson28onecustomerinfive,
        lesson29goneeveryminute,
        lesson30thequietnode,
        lesson31rollbacktonowhere,
        lesson32anamethatnobodyknows,
        lesson33oneoldpage,
    ].reduce(into: [String: String]()) { $0.merge($1) { one, _ in one } }
}
