import Basics
package import Cells
package import Console
package import NodeCalls

/// The settings from the user's `config.yml`; omitted settings are `nil` or empty.
///
/// skep only reads this file, and stores its own state elsewhere.
package struct UserConfiguration: Hashable, Sendable {
    /// The settings for one context, or the defaults for all contexts.
    package struct ContextSettings: Hashable, Sendable {
        package var theme: String?
        package var isReadOnly: Bool?
        package var isManagerOnly: Bool?
        /// Connection settings by node name.
        package var nodes: [String: NodeSettings] = [:]
        /// Whether ``isReadOnly`` is set because of an error in the file.
        package var isReadOnlyAssumed = false

        mutating func assumeReadOnly() {
            isReadOnlyAssumed = isReadOnly != true || isReadOnlyAssumed
            isReadOnly = true
        }
    }

    package var defaults = ContextSettings()
    /// Settings by context name or engine address.
    package var contexts: [String: ContextSettings] = [:]
    /// The console command to run at startup, such as `services`.
    package var start: String?
    package var usesMouse: Bool?
    package var showsGauges: Bool?
    package var signals = TerminalSignals()
    /// Whether to show the tips that introduce the console to new users.
    package var showsHints: Bool?
    /// `en` or `ko`; the default comes from `LANG`.
    package var language: String?
    /// Key bindings by action ID.
    package var keys: [String: [Key]] = [:]
    /// The command aliases, in file order.
    package var aliases: [CommandAlias] = []
    /// The columns to show in each console table, keyed by table name.
    package var columns: [String: [String]] = [:]
    package var plugins: [Plugin] = []

    package init() {}

    /// The settings in place of a file that cannot be read, and may have set read-only mode.
    package static var unreadable: UserConfiguration {
        var configuration = UserConfiguration()
        configuration.defaults.assumeReadOnly()
        return configuration
    }

    /// Returns the settings for a context, falling back to the defaults.
    package func settings(for context: String) -> ContextSettings {
        let own = contexts[context]
        let mode = own.flatMap { $0.isReadOnly == nil ? nil : $0 } ?? defaults
        return ContextSettings(
            theme: own?.theme ?? defaults.theme,
            isReadOnly: mode.isReadOnly,
            isManagerOnly: own?.isManagerOnly ?? defaults.isManagerOnly,
            nodes: own?.nodes ?? [:],
            isReadOnlyAssumed: mode.isReadOnlyAssumed
        )
    }

    package var keymap: Keymap {
        keys.isEmpty && plugins.isEmpty ? .standard : Keymap(overrides: keys, plugins: plugins)
    }
}

/// An error in a configuration file.
package struct ConfigProblem: Error, Hashable, Sendable, CustomStringConvertible {
    package var file: String
    /// The line number, starting at 1.
    package var line: Int
    package var message: String
    /// The valid word that is most similar to the invalid word.
    package var suggestion: String?

    package init(file: String, line: Int, message: String, suggestion: String? = nil) {
        self.file = file
        self.line = line
        self.message = message
        self.suggestion = suggestion
    }

    /// A one-line message for the user.
    ///
    /// For example: `config.yml:3: unknown key "teme"; did you mean "theme"?`
    package var description: String {
        let hint = suggestion.map { "; did you mean \"\($0)\"?" } ?? ""
        return "\(file):\(line): \(message)\(hint)"
    }
}
