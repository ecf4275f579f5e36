import Basics

@testable import ContainerShell

/// Runs a process in virtual time.
struct ShellKit {
    var files = FileTree.base(of: "busybox:latest")
    var setting = ProcessSetting(hostname: "h", directory: "/work", isFirst: false)
    var now = WallTime(nanoseconds: 1_800_000_000_000_000_000)
    /// Supplies the cluster's responses to the shell's requests.
    var response: (ShellQuestion) -> ShellOutput = { _ in ShellOutput(code: 1) }
    private(set) var slept = Duration.zero
    private(set) var missing: [String] = []

    init() {
        try? files.makeDirectory("/work", at: now)
    }

    struct Result: Equatable {
        var out = ""
        var error = ""
        var code: Int32?
    }

    /// Runs commands in a shell.
    mutating func sh(_ commands: String) -> Result { run(["sh", "-c", commands]) }

    /// Runs a process until it exits or blocks on input that never arrives.
    mutating func run(_ arguments: [String], _ events: [ShellProcess.Event] = []) -> Result {
        var process = ShellProcess(arguments: arguments, setting: setting)
        return go(&process, [.begin] + (events.isEmpty ? [.inputEnded] : events))
    }

    /// Continues a process with the given events, delivering the next one whenever the process is
    /// idle.
    mutating func go(_ process: inout ShellProcess, _ events: [ShellProcess.Event]) -> Result {
        var result = Result()
        var (out, error): ([UInt8], [UInt8]) = ([], [])
        var events = events[...]
        var event = events.popFirst() ?? .woke
        steps: for _ in 0..<200_000 {
            switch process.step(event, &files, now: now) {
            case .wrote(let output):
                out += output.out
                error += output.error
                event = .woke
            case .asks(let question): event = .answered(response(question))
            case .notFound(let name):
                missing.append(name)
                event = .woke
            case .ended(let code):
                result.code = code
                break steps
            case .sleeps(let time):
                if let next = events.popFirst() {
                    event = next
                } else {
                    guard time < .seconds(80_000) else { break steps }
                    now = now + time
                    slept += time
                    event = .woke
                }
            case .reads:
                guard let next = events.popFirst() else { break steps }
                event = next
            }
        }
        result.out = String(decoding: out, as: UTF8.self)
        result.error = String(decoding: error, as: UTF8.self)
        return result
    }
}
