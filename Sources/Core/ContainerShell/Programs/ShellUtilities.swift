import Basics

/// The programs that finish immediately, and the state that they operate on.
struct ShellUtilities {
    struct Process {
        var number: Int
        var user: String
        var title: String
    }

    var files: FileTree
    let now: WallTime
    let setting: ProcessSetting
    let environment: [(name: String, value: String)]
    let directory: String
    let person: FileTree.Person
    let processes: [Process]
    var output = ShellOutput()

    mutating func write(_ text: String) { output.out += Array(text.utf8) }

    /// Prints an error and sets the exit code to 1 without stopping the program.
    mutating func complain(_ text: String) {
        output.error += Array((text + "\n").utf8)
        output.code = 1
    }

    mutating func complain(_ name: String, _ path: String, _ error: FileError) {
        complain("\(name): \(path): \(error.message)")
    }

    func absolute(_ path: String) -> String { ContainerPath.absolute(path, from: directory) }

    /// Runs a file operation and prints any error as `NAME: PATH: REASON`.
    mutating func attempt(
        _ name: String,
        _ path: String,
        _ work: (inout FileTree) throws(FileError) -> Void
    ) {
        do throws(FileError) { try work(&files) } catch { complain(name, path, error) }
    }

    mutating func run(_ program: ShellProgram, _ arguments: [String]) {
        do throws(ShellError) {
            try execute(program, arguments)
        } catch {
            complain(error.message)
            output.code = error.code
        }
    }

    private mutating func execute(
        _ program: ShellProgram,
        _ arguments: [String]
    ) throws(ShellError) {
        switch program {
        case .basename:
            guard let path = arguments.first else {
                throw ShellError(message: "basename: a path is missing")
            }
            let name = ContainerPath.name(of: path)
            let end = arguments.dropFirst().first ?? ""
            let isCut = !end.isEmpty && name.hasSuffix(end) && name != end
            write((isCut ? String(name.dropLast(end.count)) : name) + "\n")
        case .dirname: write(ContainerPath.parent(of: arguments.first ?? ".") + "\n")
        case .clear: write("\u{1B}[H\u{1B}[J")
        case .echo: echo(arguments)
        case .printf: try printf(arguments)
        case .expr: try expr(arguments)
        case .seq: try seq(arguments)
        case .true, .sync: return
        case .false: output.code = 1
        case .test, .bracket, .doubleBracket: try test(program, arguments)
        case .chgrp, .chmod, .chown, .cp, .ln, .mkdir, .mktemp, .mv, .rm, .rmdir, .touch, .dd:
            try change(program, arguments)
        case .ls, .stat, .find, .du, .df, .readlink, .realpath: try look(program, arguments)
        default: try announce(program, arguments)
        }
    }

    private mutating func echo(_ arguments: [String]) {
        var rest = arguments[...]
        var (hasEnd, readsMarks) = (true, false)
        while let option = rest.first, option.count > 1, option.hasPrefix("-"),
            option.dropFirst().allSatisfy({ "neE".contains($0) })
        {
            if option.contains("n") { hasEnd = false }
            if option.contains("e") { readsMarks = true }
            rest.removeFirst()
        }
        let text = rest.joined(separator: " ")
        guard readsMarks else { return write(text + (hasEnd ? "\n" : "")) }
        let read = TextEscapes.bytes(of: text)
        output.out += read.bytes
        if hasEnd, !read.isStopped { write("\n") }
    }

    private mutating func seq(_ arguments: [String]) throws(ShellError) {
        let options = arguments.first == "-w" || arguments.first == "-s" ? arguments.first : nil
        let separator = options == "-s" ? arguments.dropFirst().first ?? "\n" : "\n"
        let rest = arguments.dropFirst(options == nil ? 0 : options == "-s" ? 2 : 1)
        let numbers = rest.compactMap { Int($0) }
        guard numbers.count == rest.count, (1...3).contains(numbers.count) else {
            let wrong = rest.first { Int($0) == nil } ?? ""
            throw ShellError(message: "seq: invalid number '\(wrong)'")
        }
        let first = numbers.count > 1 ? numbers[0] : 1
        let step = numbers.count > 2 ? numbers[1] : 1
        let last = numbers[numbers.count - 1]
        guard step != 0, numbers.allSatisfy({ $0.magnitude < 1 << 53 }),
            (last - first) / step < 1_000_000
        else {
            throw ShellError(
                message: "seq: the simulated shell prints at most one million numbers"
            )
        }
        let all = stride(from: first, through: last, by: step).map { "\($0)" }
        let width = options == "-w" ? all.map(\.count).max() ?? 0 : 0
        let shown = all.map { String(repeating: "0", count: max(0, width - $0.count)) + $0 }
        if !shown.isEmpty { write(shown.joined(separator: separator) + "\n") }
    }
}
