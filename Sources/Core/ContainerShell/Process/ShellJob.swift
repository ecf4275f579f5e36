import Basics

/// One of a shell's processes: the shell itself, a pipeline stage or a background job.
///
/// A job is a stack of pending work, stored in `frames`.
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
        /// Blocked until there is data to read.
        case reading(ShellChannel)
        /// Blocked until the pipe has free space.
        case writing(Int)
        /// Blocked until these jobs exit.
        case waiting([Int])
        /// Blocked until the cluster responds.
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
    /// The positional parameters, starting with `$1`.
    var arguments: [String] = []
    var directory: String
    var person: FileTree.Person
    var channels: [Int: ShellChannel] = [0: .input, 1: .output, 2: .errors]
    var options = Options()
    /// The trap commands by signal number.
    ///
    /// Signal 0 is the `EXIT` trap.
    var traps: [Int: String] = [:]
    /// Signals whose traps run after the current command.
    var pendingTraps: [Int] = []
    var lastInBackground: Int?
    var answer: ShellOutput?
    /// The command line that `ps` shows.
    var title: String
    /// Whether the parent tests this job's exit code, in which case `set -e` does not apply.
    var isTested = false
    var isInBackground = false
    /// Whether the job wrote to a pipe without a reader, which terminates the job.
    var hasBrokenPipe = false
    /// Whether the command failed to write to a file.
    var hasFailedWriting = false

    /// Returns a child job that inherits a copy of this job's state.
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

    /// The maximum length of a value or a command line.
    ///
    /// The limit stops a script that doubles a value in a loop.
    static let lengthMaximum = 2_097_152

    func value(_ name: String) -> String? { variables[name]?.value }

    mutating func set(_ name: String, _ value: String) throws(ShellError) {
        guard !(variables[name]?.isFixed ?? false) else {
            throw ShellError(message: "\(name): is read only", code: 2, endsScript: true)
        }
        guard value.utf8.count <= Self.lengthMaximum else {
            throw ShellError(message: "\(name): out of memory", code: 2, endsScript: true)
        }
        variables[name, default: Variable(value: "")].value = value
    }

    /// The exported variables, sorted by name.
    var environment: [(name: String, value: String)] {
        variables.filter(\.value.isExported).sorted { $0.key < $1.key }
            .map { (name: $0.key, value: $0.value.value) }
    }

    // MARK: - The stack

    /// Whether the job is an interactive shell.
    var isInteractive: Bool {
        frames.contains { if case .script(let script) = $0 { script.isInteractive } else { false } }
    }

    /// Whether the current command is a condition, so that `set -e` ignores its failure.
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

/// The target of a file descriptor.
enum ShellChannel: Codable, Hashable, Sendable {
    /// The process's stdin, stdout and stderr.
    case input, output, errors
    case null
    /// The two ends of a pipe.
    case pipeOut(Int), pipeIn(Int)
    /// An open file or in-memory text.
    case open(Int)
}

/// An open pipe, file or in-memory text.
enum ShellHandle: Codable, Sendable {
    /// `isKept` marks a pipe that the shell itself reads in full after the writer exits.
    case pipe([UInt8], isKept: Bool)
    case file(path: String, offset: Int)
    case text([UInt8])
}

/// An item of pending work on a job's stack.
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

    /// A command that waits for its `$(…)` substitutions to run.
    struct Expansion: Codable, Sendable {
        var command: ShellCommand
        var wanted: [String]
        var found: [FoundOutput] = []
        /// The job that runs the current substitution, and its pipe.
        var job: Int?
        var pipe = 0
    }

    case command(ShellCommand)
    case script(ScriptText)
    case sequence([ShellCommand], next: Int)
    /// The commands of an `&&` or `||` list from index `next` onward.
    ///
    /// The preceding command has already run.
    case chain([ShellCommand.ChainLink], next: Int)
    /// An `if` command whose condition at index `next` has just run.
    case branches([ShellCommand.Branch], otherwise: ShellCommand?, next: Int)
    case loop(Loop)
    case each(Each)
    case expansion(Expansion)
    case pipeline([Int])
    case negation
    /// `wait`, which blocks until these jobs exit.
    case wait([Int])
    /// Restores file descriptors.
    case restore([Int: ShellChannel])
    /// The end of a function, with the caller's state to restore.
    case call(arguments: [String], locals: [String: ShellJob.Variable?])
    /// The end of a trap, with the exit code to restore.
    case trap(Int32)
    case program(RunningProgram)
}

/// The output of a `$(…)` substitution.
struct FoundOutput: Codable, Sendable {
    var commands: String
    var text: String
}

/// A script whose commands are parsed one at a time.
struct ScriptText: Codable, Sendable {
    var bytes: [UInt8]
    var place = 0
    /// Whether further lines are read from stdin.
    var readsInput = false
    /// Whether the shell is interactive and shows a prompt.
    var isInteractive = false
    /// Whether `return` ends the script, as with `.`.
    var isSourced = false
    /// Whether the current command needs more lines.
    var isUnfinished = false
    var hasPrompted = false

    /// The maximum length of a command read from stdin.
    static let lengthMaximum = 262_144

    init(_ text: String) { bytes = Array(text.utf8) }
    init(bytes: [UInt8]) { self.bytes = bytes }
}
