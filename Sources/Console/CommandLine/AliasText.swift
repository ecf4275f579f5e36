import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore

/// What else commands answer to: the console's own short names, and the user's.
enum AliasText {
    static func lines(_ own: [CommandAlias]) -> [Line] {
        var lines = [Line("Your own", .heading)]
        if own.isEmpty {
            lines.append(
                Line("  none yet: aliases: in ~/.config/skep/config.yml makes some", .dim)
            )
        }
        for alias in own {
            lines.append([
                Span("  " + alias.name.safe.spaced(toWidth: 16), .key), Span(alias.line),
            ])
        }
        lines += [Line(), Line("The console's", .heading)]
        let commands = CommandRegistry.all.filter { !$0.aliases.isEmpty }
        let names = commands.map { $0.aliases.joined(separator: " ").safe }
        let width = (names.map(\.width).max() ?? 0) + 2
        for (command, name) in zip(commands, names) {
            lines.append([
                Span("  " + name.padded(toWidth: width), .key),
                Span(command.name.safe.spaced(toWidth: 10)), Span(command.summary, .dim),
            ])
        }
        return lines
    }
}
