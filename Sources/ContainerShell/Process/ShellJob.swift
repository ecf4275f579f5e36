import Basics

/// One of the processes that a shell has going: itself, a part of a pipeline, or in the background.
///
/// Each has a stack of what is still to be done.
struct ShellJob: Codable, Sendable {
    struct Variable: Codable, Sendable {
        var value: String
        var isExported = false
        var isFixed = false
    }

    struct Options: Codable, Sendable {
        /// `set -e`.
        var endsOnFailure = false
        /// `set -x`.
        var traces = false
        /// `set -u`.
        var needsValues = false
        /// `set -f`.
        var keepsPatterns = false
        /// `set -o pipefail`.
        var anyPartFails = false
    }

    enum State: Codable, Sendable {
        case ready
        case sleeping(until: WallTime)
        /// Until there is something to read.
        case reading(ShellChannel)
        /// Until a pipe has room again.
        case writing(Int)
        /// Until these have ended.
        case waiting([Int])
        /// Until a question is answered.
        case asking
        case ended
    }

    var number: Int
    var frames: [ShellFrame]
    var state = State.ready
    var status: Int32 = 0
    var variables: [String: Variable]
    var functions: [String: ShellCommand] = [:]
    /// `$0`.
    var name = "sh"
    /// `$1` and on.
    var arguments: [String] = []
    var directory: String
    var person: FileTree.Person
    var channels: [Int: ShellChannel] = [0: .input, 1: .output, 2: .errors]
    var options = Options()
    /// Commands for signals, by number; 0 is the end of the shell.
    var traps: [Int: String] = [:]
    /// Signals that wait for the command that runs.
    var pendingTraps: [Int] = []
    var lastInBackground: Int?
    var answer: ShellOutput?
    /// What `ps` shows.
    var title: String
    /// Whether its failure is looked at by whoever began it, so that `set -e` says nothing to it.
    var isTested = false
    var isInBackground = false
    /// It wrote to a pipe that nobody reads, and ends of it.
    var hasBrokenPipe = false
    /// A file did not take what the command wrote.
    var hasFailedWriting = false

    var isOver: Bool { if case .ended = state { true } else { false } }

    /// A part of it that goes its own way with all that it has.
    func child(_ number: Int, _ command: ShellCommand) -> ShellJob {
        var child = self
        child.number = number
        child.isTested = isTested || self.isBeingTested
        child.frames = [.command(command)]
        child.state = .ready
        child.traps = traps.filter { $0.value.isEmpty }
        child.pendingTraps = []
        child.lastInBackground = nil
        return child
    }

    // MARK: - Variables

    /// As long as a value may be, and all words of a command: what doubles itself has an end.
    static let lengthMaximum = 2_097_152

    func value(_ name: String) -> String? { variables[name]?.value }

    mutating func set(_ name: String, _ value: String) throws(ShellFailure) {
        guard !(variables[name]?.isFixed ?? false) else {
            throw ShellFailure(words: "\(name): is read only", code: 2, endsScript: true)
        }
        guard value.utf8.count <= Self.lengthMaximum else {
            throw ShellFailure(words: "\(name): out of memory", code: 2, endsScript: true)
        }
        variables[name, default: Variable(value: "")].value = value
    }

    /// What programs are given, in order.
    var environment: [(name: String, value: String)] {
        variables.filter(\.value.isExported).sorted { $0.key < $1.key }
            .map { (name: $0.key, value: $0.value.value) }
    }

    // MARK: - The stack

    /// Whether it is a shell at a terminal.
    var isInteractive: Bool {
        frames.contains { if case .script(let script) = $0 { script.isInteractive } else { false } }
    }

    /// Whether a failure now decides something, and so is none for `set -e`.
    var isBeingTested: Bool {
        isTested
            || frames.contains { frame in
                switch frame {
                case .chain(let links, let next): next < links.count
                case .branches, .negation: true
                case .loop(let loop): loop.isTesting
                default: false
                }
            }
    }
}

/// Where a descriptor leads.
enum ShellChannel: Codable, Hashable, Sendable {
    /// The process's own three.
    case input, output, errors
    case null
    /// The two ends of a pipe.
    case pipeOut(Int), pipeIn(Int)
    /// An open file, or a text to read.
    case open(Int)
}

/// Something that is open: a pipe, a file, or a text.
enum ShellHandle: Codable, Sendable {
    /// `isKept` = for the shell itself, which takes all at the end.
    case pipe([UInt8], isKept: Bool)
    case file(path: String, offset: Int)
    case text([UInt8])
}

/// What is still to be done, as it lies on a job's stack.
indirect enum ShellFrame: Codable, Sendable {
    struct Loop: Codable, Sendable {
        var condition: ShellCommand
        var body: ShellCommand
        var isUntil: Bool
        var isTesting = true
        var status: Int32 = 0
    }

    struct Each: Codable, Sendable {
        var name: String
        var words: [String]
        var body: ShellCommand
        var next = 0
    }

    /// A command whose substitutions run first.
    struct Expansion: Codable, Sendable {
        var command: ShellCommand
        var wanted: [String]
        var found: [FoundOutput] = []
        /// The one that runs, and its pipe.
        var job: Int?
        var pipe = 0
    }

    case command(ShellCommand)
    case script(ScriptText)
    case sequence([ShellCommand], next: Int)
    /// The links of a chain from `next` on; the one before has run.
    case chain([ShellCommand.ChainLink], next: Int)
    /// The condition at `next` has run.
    case branches([ShellCommand.Branch], otherwise: ShellCommand?, next: Int)
    case loop(Loop)
    case each(Each)
    case expansion(Expansion)
    case pipeline([Int])
    case negation
    /// `wait`: until these have ended.
    case wait([Int])
    /// Puts descriptors back.
    case restore([Int: ShellChannel])
    /// The end of a function: what its caller had.
    case call(arguments: [String], locals: [String: ShellJob.Variable?])
    /// The end of a trap: the status before it.
    case trap(Int32)
    case program(RunningProgram)
}

/// What `$(…)` printed.
struct FoundOutput: Codable, Sendable {
    var commands: String
    var text: String
}

/// A text whose commands are read one after the other.
struct ScriptText: Codable, Sendable {
    var bytes: [UInt8]
    var place = 0
    /// Whether more lines come from the input.
    var readsInput = false
    /// Whether it is a shell at a terminal, with a prompt.
    var isInteractive = false
    /// Whether `return` ends it, as with `.`.
    var isSourced = false
    /// More is needed to complete a command.
    var isUnfinished = false
    var hasPrompted = false

    /// How long a command of the input may be.
    static let lengthMaximum = 262_144

    init(_ text: String) { bytes = Array(text.utf8) }
    init(bytes: [UInt8]) { self.bytes = bytes }
}
