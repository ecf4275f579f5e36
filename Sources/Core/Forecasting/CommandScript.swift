import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// A script that sends all of its commands at once and ignores their results.
struct CommandScript: ForecastScript {
    private var commands: [ClusterCommand]

    init(_ commands: [ClusterCommand]) { self.commands = commands }

    mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        defer { commands = [] }
        return commands
    }

    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {}

    var isFinished: Bool { commands.isEmpty }
}
