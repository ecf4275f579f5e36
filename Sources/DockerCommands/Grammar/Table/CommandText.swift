/// The commands of docker as text, which compiles at once and is read when it is first needed.
///
/// A command is a line `names : usage : summary`: its path, other last words of it after a slash,
/// further paths after a comma. The indented lines below are its flags, each
/// `-l --name kind {words} =default : summary`. A word that ends in `=` has what stands behind it
/// after it, parted by slashes; `<service>` stands for the names of all services, and `...` for
/// words that nobody listed. A flag without a summary is one that docker takes and does not show.
/// `@tasks` puts the flags in that are described in ``shared``.
///
/// Names, kinds and defaults are docker's; the summaries are not.
///
/// - Source: docker 28.2.
enum CommandText {
    /// Flags that several commands have, by what stands for them there.
    static let shared = [
        "@service": serviceSettings, "@swarm": swarmSettings, "@tasks": taskSettings,
    ]

    /// What the lists of tasks have in common.
    static let taskSettings = """
          --format string {json|table|...} : Print in this form: json, table, or a Go template
          --no-resolve switch : Show ids where there are names
          --no-trunc switch : Show long texts in full
          -q --quiet switch : Show ids of tasks and nothing else
        """

    static let all = [services, swarm, stacks, objects, containers]
}
