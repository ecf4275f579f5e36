import Localization

extension ConsoleModel {
    /// Applies a configuration that changed while the console is running.
    ///
    /// Settings that the user changed in the console are kept, unless the configuration changed
    /// them too.
    mutating func handle(_ new: ConsoleSettings) {
        let old = configured
        configured = new
        settings.aliases = new.aliases
        settings.keymap = new.keymap
        settings.isReadOnly = new.isReadOnly
        settings.showsGauges = new.showsGauges
        settings.themeNames = new.themeNames
        if new.showsHints != old.showsHints { hints = Hints(areEnabled: new.showsHints) }
        if new.columns != old.columns {
            var merged = new
            merged.memory = memory
            columnChoices = Self.columnChoices(merged)
            let choices = columnChoices
            forEachTable { $0.columnChoice = choices[$0.kind.noun] }
        }
        if new.language != old.language { settings.language = new.language }
        speak(settings.language)
        Wording.$language.withValue(settings.language) {
            toast("configuration reloaded", .success)
        }
    }
}
