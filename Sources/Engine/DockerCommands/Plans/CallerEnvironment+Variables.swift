import SwarmModel

extension CallerEnvironment {
    /// Returns a command's environment variables: first from `--env-file`, then from `-e`.
    ///
    /// A variable without a value takes its value from the caller's environment.
    package func variables(
        files: [String],
        given: [String]
    ) throws(DockerCommandError) -> [String] {
        var all: [String] = []
        for path in files { all += try VariablesFile.read(path, in: self) }
        for text in given {
            do throws(InvalidValue) {
                all.append(try KeyValueFlag.variable(text, in: self))
            } catch {
                throw DockerCommandError(
                    "invalid argument \"\(text)\" for \"-e, --env\" flag: \(error.reason)"
                )
            }
        }
        return all
    }
}
