import ClusterSession
import Localization
import Reports
import SwarmModel

/// Console commands for the theme and the language.
enum SettingsCommands {
    static let all: [Command] = [
        Command(
            "theme [NAME]",
            "change the color theme; without a name, open a list with a live preview",
            aliases: ["themes"],
            arguments: [.theme],
            counts: 0...1
        ) {
            model,
            call throws(PromptError) in
            if call.arguments.isEmpty { return model.openThemes() }
            let names = model.settings.themeNames
            guard names.contains(call.word(0)) else {
                throw PromptError(
                    "no such theme: \(call.word(0)) (available: \(Amount.list(names, limit: 20)))"
                )
            }
            return [.setTheme(call.word(0))]
        },
        Command(
            "language en|ko",
            "set the language of the console",
            arguments: [.arguments(Language.allCases.map(\.rawValue))],
            counts: 1...1
        ) { model, call throws(PromptError) in
            guard let language = Language(rawValue: call.word(0)) else {
                throw PromptError("usage: language en|ko")
            }
            model.speak(language)
            return []
        },
    ]
}
