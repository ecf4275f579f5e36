import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Formats the user's command aliases and the built-in aliases.
enum AliasText {
    static func lines(_ own: [CommandAlias]) -> [Line] {
        var lines = [Line("Your aliases", .heading)]
        if own.isEmpty {
            lines.append(
                Line("  none; define them under aliases: in ~/.config/skep/config.yml", .dim)
            )
        }
        for alias in own {
            lines.append([
                Span("  " + alias.name.safe.spaced(toWidth: 16), .key), Span(alias.line),
            ])
        }
        lines += [Line(), Line("Built-in aliases", .heading)]
        let commands = CommandRegistry.all.filter { !$0.aliases.isEmpty }
        let names = commands.map { $0.aliases.joined(separator: " ").safe }
        let width = (names.map(\.width).max() ?? 0) + 2
        for (command, name) in zip(commands, names) {
            lines.append([
                Span("  " + name.padded(toWidth: width), .key),
                Span(command.name.safe.spaced(toWidth: 17)), Span(command.summary, .dim),
            ])
        }
        return lines
    }
}
