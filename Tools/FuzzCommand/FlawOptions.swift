import ArgumentParser

/// The options that plant a known bug, which a subcommand shares with the root command.
struct FlawOptions: ParsableArguments {
    @Option(help: "Plant the named bug to check that it is found.")
    var flaw: String?
    @Flag(help: "Plant each known bug in turn, and print what finds it.")
    var flaws = false

    func chosen<Bug: CaseIterable & RawRepresentable<String>>() throws -> Bug? {
        guard let flaw else { return nil }
        if let bug = Bug(rawValue: flaw) { return bug }
        let names = Bug.allCases.map(\.rawValue).joined(separator: ", ")
        throw ValidationError("unknown bug; valid values: \(names)")
    }
}
