import Glibc

/// The location of the user's configuration.
package enum ConfigurationFile {
    /// The path of `config.yml` in `$XDG_CONFIG_HOME/skep` or `~/.config/skep`.
    ///
    /// `config.yaml` is used if only that file exists.
    package static func path(in environment: [String: String]) -> String? {
        let set = environment["XDG_CONFIG_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
        guard let directory = set ?? environment["HOME"].map({ $0 + "/.config" }) else {
            return nil
        }
        let paths = ["yml", "yaml"].map { "\(directory)/skep/config.\($0)" }
        return paths.first { access($0, F_OK) == 0 } ?? paths[0]
    }
}
