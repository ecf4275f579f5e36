/// A command of docker, or a group of them.
struct DockerCommand: Hashable, Sendable {
    /// The words that call it; the first path is the command's own name.
    ///
    /// Other last words that mean the same stand in `aliases`.
    let paths: [[String]]
    /// Other last words of the first path.
    let aliases: [String]
    /// What stands behind the path in the usage line.
    let usage: String
    let summary: String
    let flags: [DockerFlag]
    let arguments: [DockerArgument]

    var path: [String] { paths[0] }
    var isGroup: Bool { usage == "COMMAND" }

    /// Whether everything from the first argument on belongs to the program that is to run.
    var endsFlagsAtArgument: Bool { usage.hasSuffix("[ARG...]") }

    func flag(_ name: some StringProtocol) -> DockerFlag? {
        let name = String(name)
        return flags.first { $0.name == name }
    }

    func flag(letter: Character) -> DockerFlag? { flags.first { $0.letter == letter } }

    /// Every way to call the command, the short ones last, as help lists them.
    var names: [[String]] {
        let all = [path] + aliases.map { path.dropLast() + [$0] } + paths.dropFirst()
        return all.filter { $0.count > 1 } + all.filter { $0.count < 2 }
    }
}
