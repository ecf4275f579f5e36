extension CallerEnvironment {
    /// The variables that `-e` and `--env-file` give a command: those of files, then the line's.
    ///
    /// One without a value has that of the caller's own.
    package func variables(
        files: [String],
        given: [String]
    ) throws(CommandFailure) -> [String] {
        var all: [String] = []
        for path in files { all += try VariablesFile.read(path, in: self) }
        for text in given {
            do throws(FlagFault) {
                all.append(try KeyValueFlag.variable(text, in: self))
            } catch {
                throw CommandFailure(
                    "invalid argument \"\(text)\" for \"-e, --env\" flag: \(error.reason)"
                )
            }
        }
        return all
    }
}
