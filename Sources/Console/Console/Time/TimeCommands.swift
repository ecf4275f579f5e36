import ClusterSession
import Localization
import Reports

/// Console commands for the simulation clock and recordings.
enum TimeCommands {
    static let all: [Command] = [
        Command(
            "seek TIME|+TIME|-TIME|N%|start|end",
            "jump to a position in a recording",
            arguments: [.arguments(["start", "end", "+30s", "-30s"])],
            counts: 1...1
        ) { model, call throws(PromptError) in [.seek(try model.readSeek(call.word(0)))] },
        Command(
            "speed N|pause|run",
            "set the simulation speed",
            arguments: [.arguments(["1", "2", "4", "8", "pause", "run"])],
            counts: 1...1
        ) { model, call throws(PromptError) in
            if model.replay == nil { try model.requireSimulation() }
            var clock = model.cluster?.snapshot.clock ?? ClockState()
            switch call.word(0) {
            case "pause", "0": clock.isPaused = true
            case "run": clock.isPaused = false
            default:
                guard let speed = Double(call.word(0)), (0.1...1_000).contains(speed) else {
                    throw PromptError(
                        "invalid speed: expected a number from 0.1 to 1000, pause or run"
                    )
                }
                clock = ClockState(isPaused: false, speed: speed)
            }
            return [.setClock(clock)]
        },
    ]
}
