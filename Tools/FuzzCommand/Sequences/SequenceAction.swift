/// An ordinary change, which a sequence makes after the previous one has ended.
enum SequenceAction: String, CaseIterable, Sendable {
    case release, crash, restart, canary, promote, deploy
    case deployCrash = "deploy-crash"
    /// The console's `:rotate`.
    case rotate
    case scaleUp = "scale-up"
    case scaleToZero = "scale-to-zero"
    case stop, start, undo
    /// A stop that does not wait, so that the next action meets a container that is stopping.
    case quickStop = "quick-stop"
    /// A bad release that does not wait, so that the next action meets it before its first crash.
    case quickCrash = "quick-crash"
    /// A variable that has nothing to do with any failure.
    case variable
    case undoAtOnce = "undo-at-once"
    case undoStack = "undo-stack"
    case backup, move, drain, retire
    /// A one-off command with the service's settings.
    case run
    case safeDrain = "safe-drain"
    case drainNow = "drain-now"
    case acceptedDrain = "accepted-drain"
    case dockerRelease = "docker-release"
    case dockerCrash = "docker-crash"

    var isUndo: Bool { [.undo, .undoAtOnce, .undoStack].contains(self) }
    var crashes: Bool { [.crash, .quickCrash, .deployCrash, .dockerCrash].contains(self) }

    /// Whether the user asks for another release, or for the rest of an unfinished one.
    var changesRelease: Bool {
        isUndo || crashes || [.release, .canary, .promote, .deploy, .dockerRelease].contains(self)
    }

    /// Whether nothing justifies a failure on a healthy cluster.
    func mustSucceed(on stack: SequenceStack) -> Bool {
        // skep may be unable to keep each slot with its own volume, and Swarm pauses the update of a client whose database restarts.
        if stack == .client, self == .deploy { return false }
        if [.drain, .retire, .run].contains(self) { return stack == .web }
        return stack != .slots
            && [.variable, .release, .restart, .canary, .deploy, .rotate, .scaleUp, .stop, .backup]
                .contains(
                    self
                )
    }
}

/// The command line of an action or a fix.
struct SequenceStep: Sendable {
    /// The name that a violation blames.
    let name: String
    let words: [String]

    init(_ name: String, _ line: String) { self.init(name, words: Self.words(line)) }

    init(_ name: String, words: [String]) {
        self.name = name
        self.words = words
    }

    private static func words(_ line: String) -> [String] {
        line.split(separator: " ").map(String.init)
    }

    var isDocker: Bool { words.first == "docker" }
    /// A canary ends at its first step.
    var waits: Bool {
        words.first == "skep" && !words.contains("-d") && !words.contains("--canary")
    }
    var acceptsDataLoss: Bool {
        zip(words, words.dropFirst()).contains { $0 == "--accept" && $1.hasPrefix("data") }
    }
}
