import Basics
import Cells
import ClusterSession
import Localization
import Reports

/// The bar of keys that controls a simulated cluster: its clock, faults and test requests.
struct TrainingBar: Sendable {
    /// The most recently requested clock state.
    ///
    /// The cluster may take a moment to apply the request.
    var clock: ClockState

    /// The speeds that the keys step through.
    ///
    /// The `speed` command accepts other values.
    static let speeds = [0.1, 0.25, 0.5, 1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1_000]

    static func faster(than speed: Double) -> Double {
        speeds.first { $0 > speed } ?? max(speed, speeds[speeds.count - 1])
    }

    static func slower(than speed: Double) -> Double {
        speeds.last { $0 < speed } ?? min(speed, speeds[0])
    }
}

extension ConsoleModel {
    mutating func openTrainingBar() {
        guard let snapshot = cluster?.snapshot, snapshot.source.isEmbedded || replay != nil else {
            let isServed = cluster?.snapshot.source.isSimulated == true
            toast(
                isServed
                    ? "only the skep process that runs this cluster can control its clock"
                    : "only a simulated cluster's clock can be changed",
                .warning
            )
            return
        }
        guard !snapshot.hasRealReplicas else {
            return toast(
                "this cluster has real replicas and runs in real time, so its clock cannot be changed",
                .warning
            )
        }
        layer = .training(TrainingBar(clock: snapshot.clock))
    }

    mutating func handle(_ key: Key, _ bar: TrainingBar) -> [ConsoleEffect] {
        var clock = bar.clock
        switch key {
        case .character(" "): clock.isPaused.toggle()
        case .character(">"): clock.speed = TrainingBar.faster(than: clock.speed)
        case .character("<"): clock.speed = TrainingBar.slower(than: clock.speed)
        case .character("1"): clock = ClockState()
        case .character("n"): return step(.event, bar)
        case .character("s"): return step(.time(.seconds(1)), bar)
        case .character(":"):
            openPrompt(.command, text: "")
            return []
        case .character("f") where replay == nil:
            openPrompt(.command, text: "fault ")
            return []
        case .character("h") where replay == nil:
            openPrompt(.command, text: "heal")
            return []
        case .character("z"):
            layer = nil
            return openText(.zones)
        case .character("v"):
            layer = nil
            return openTable(.managers)
        case .character("r") where replay == nil:
            openPrompt(.command, text: "request ")
            return []
        case .character("j") where replay == nil:
            openPrompt(.command, text: "join ")
            return []
        default:
            layer = nil
            return []
        }
        layer = .training(TrainingBar(clock: clock))
        return [.setClock(clock)]
    }
}

extension ConsoleModel {
    /// Advances the clock by one step and leaves it paused.
    private mutating func step(_ step: ClockStep, _ bar: TrainingBar) -> [ConsoleEffect] {
        var clock = bar.clock
        clock.isPaused = true
        layer = .training(TrainingBar(clock: clock))
        return [.step(step)]
    }
}

extension Painter {
    /// Draws the keys that control a simulated cluster, in place of the usual bar of keys.
    mutating func drawTrainingBar(_ bar: TrainingBar, in rect: Rect) {
        let pace: LocalizedText = bar.clock.isPaused ? "paused" : "×\(Self.pace(bar.clock.speed))"
        var line: Line = [Span(" clock \(pace) ", .bannerTraining), Span(" ")]
        let clockKeys: [(SafeText, LocalizedText)] = [
            ("space", bar.clock.isPaused ? "run" : "pause"), ("<>", "speed"), ("n", "next event"),
            ("s", "second"), ("esc", "close"),
        ]
        // A recording cannot be changed, so omit these actions.
        let actions: [(SafeText, LocalizedText)] =
            model.replay == nil
            ? [("f", "fault"), ("h", "heal"), ("r", "request"), ("j", "join")] : []
        let others: [(SafeText, LocalizedText)] = [
            ("z", "zones"), ("v", "managers"), ("1", "real time"),
        ]
        let keys = clockKeys + actions + others
        for (key, phrase) in keys {
            let title = phrase.safe
            guard line.width + key.width + title.width + 3 <= rect.columns else { continue }
            line += Span(" " + key, .key)
            line += Span(" " + title + " ", .keyText)
        }
        grid.fill(rect)
        grid.write(line, row: rect.row, column: rect.column, in: rect)
    }
}
