import Basics

// `read`, `wait`, `trap` and `kill`.
extension ShellProcess {
    mutating func read(_ arguments: [String], _ index: Int) {
        var reading = LineReading()
        var rest = arguments[...]
        while let option = rest.first, option.hasPrefix("-"), option.count > 1 {
            rest.removeFirst()
            switch option {
            case "-r": reading.isRaw = true
            case "-p": write(.error(rest.popFirst() ?? "", code: 0), index)
            case "-t", "-n", "-u", "-d": _ = rest.popFirst()
            default: continue
            }
        }
        reading.names = rest.isEmpty ? ["REPLY"] : Array(rest)
        proceed(reading, index)
    }

    /// Waits for a line and assigns it to the variables.
    mutating func proceed(_ reading: LineReading, _ index: Int) {
        var reading = reading
        let channel = jobs[index].channels[0] ?? .null
        switch read(channel, line: true) {
        case .nothing:
            push(.program(.reader(reading)), index)
            jobs[index].state = .reading(channel)
            return
        case .secret(let id):
            push(.program(.reader(reading)), index)
            push(.program(.filling(channel)), index)
            return ask(.secret(id), index)
        case .end:
            let values = reading.values(separators: jobs[index].value("IFS") ?? " \t\n")
            for (name, value) in zip(reading.names, values) {
                guard assign(name, value, index) else { return }
            }
            return finish(index, 1)
        case .bytes(var line):
            let hasEnd = line.last == 0x0A
            if hasEnd { line.removeLast() }
            reading.line += String(decoding: line, as: UTF8.self)
            if !reading.isRaw, hasEnd, reading.line.hasSuffix("\\") {
                reading.line.removeLast()
                return proceed(reading, index)
            }
            let values = reading.values(separators: jobs[index].value("IFS") ?? " \t\n")
            for (name, value) in zip(reading.names, values) {
                guard assign(name, value, index) else { return }
            }
            // A line without a newline is the last, so `read` fails and ends the enclosing loop.
            finish(index, hasEnd ? 0 : 1)
        }
    }

    mutating func wait(_ arguments: [String], _ index: Int) {
        let numbers = arguments.compactMap { jobNumber($0) }
        let all = arguments.isEmpty ? jobs.filter(\.isInBackground).map(\.number) : numbers
        push(.wait(numbers), index)
        // Older jobs may be waiting for this job, so waiting for them could deadlock.
        let own = jobs[index].number
        jobs[index].state = .waiting(all.filter { $0 > own })
    }

    /// Resolves `12` or `%1` to a job number.
    ///
    /// `%N` is the Nth background job.
    private func jobNumber(_ text: String) -> Int? {
        guard text.hasPrefix("%") else { return Int(text) }
        let own = jobs.filter(\.isInBackground)
        guard let index = Int(text.dropFirst()), index > 0, index <= own.count else { return nil }
        return own[index - 1].number
    }

    mutating func trap(_ arguments: [String], _ index: Int) throws(ShellError) {
        let arguments = arguments.first == "--" ? Array(arguments.dropFirst()) : arguments
        guard let action = arguments.first else {
            let lines = jobs[index].traps.sorted { $0.key < $1.key }
                .map { "trap -- \(Self.quoted($0.value)) \(ShellSignal.name($0.key))\n" }
            write(.out(lines.joined()), index)
            return finish(index, 0)
        }
        let isReset = action == "-" || arguments.count == 1
        for name in arguments.dropFirst(arguments.count == 1 ? 0 : 1) {
            guard let signal = ShellSignal.number(name) else {
                throw ShellError(message: "trap: \(name): invalid signal specification", code: 1)
            }
            jobs[index].traps[signal] = isReset ? nil : action
        }
        finish(index, 0)
    }

    mutating func kill(_ arguments: [String], _ index: Int) {
        var arguments = arguments[...]
        var signal = 15
        if arguments.first == "-l" {
            let names = (1...31).map { ShellSignal.name($0) }
            write(.out(names.joined(separator: " ") + "\n"), index)
            return finish(index, 0)
        }
        if let first = arguments.first, first.hasPrefix("-") {
            arguments.removeFirst()
            let name = first == "-s" ? arguments.popFirst() ?? "" : String(first.dropFirst())
            guard let number = ShellSignal.number(name) else {
                let message = "kill: invalid signal name or number '\(name)'"
                return fail(index, ShellError(message: message))
            }
            signal = number
        }
        var code: Int32 = 0
        for text in arguments {
            let number = jobNumber(text) ?? 0
            if number == 1 {
                // Inside a container, PID 1 cannot be killed or stopped. It can only be signaled.
                let isFutile = [0, 9, 19].contains(signal)
                if isFutile { continue }
                if !setting.isFirst {
                    push(.program(.asked), index)
                    return ask(.signalFirst(UInt8(signal)), index)
                }
                receive(UInt8(signal))
                guard jobs.indices.contains(index) else { return }
            } else if let position = jobs.firstIndex(where: { $0.number == number }), position != 0
            {
                if signal == 0 { continue }
                if jobs[position].traps[signal] != nil {
                    jobs[position].pendingTraps.append(signal)
                } else {
                    // The job exits when it is next scheduled.
                    jobs[position].frames = []
                    jobs[position].status = 128 + Int32(signal)
                    jobs[position].state = .ready
                }
            } else {
                write(.error("sh: can't kill pid \(text): No such process\n", code: 1), index)
                code = 1
            }
        }
        finish(index, code)
    }
}

/// The state of a `read` that is waiting for a line.
struct LineReading: Codable, Sendable {
    var names: [String] = []
    var isRaw = false
    var line = ""

    /// Splits the line into one value per name.
    ///
    /// The last name gets the rest of the line.
    func values(separators: String) -> [String] {
        var rest = line[...]
        var values: [String] = []
        let isBlank = { (character: Character) in
            separators.contains(character) && character.isWhitespace
        }
        rest = rest.drop(while: isBlank)
        for _ in names.dropLast() {
            values.append(String(rest.prefix { !separators.contains($0) }))
            rest = rest.dropFirst(values[values.count - 1].count).drop(while: isBlank)
            if let first = rest.first, separators.contains(first) {
                rest = rest.dropFirst().drop(while: isBlank)
            }
        }
        while let last = rest.last, isBlank(last) { rest.removeLast() }
        return values + [String(rest)]
    }
}

/// Signals by name and number.
enum ShellSignal {
    private static let names = [
        "EXIT", "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV",
        "USR2", "PIPE", "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU",
        "URG", "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH", "POLL", "PWR", "SYS",
    ]

    static func name(_ number: Int) -> String {
        names.indices.contains(number) ? names[number] : "\(number)"
    }

    static func number(_ text: String) -> Int? {
        if let number = Int(text) { return (0...64).contains(number) ? number : nil }
        let name = text.uppercased()
        return names.firstIndex(of: name.hasPrefix("SIG") ? String(name.dropFirst(3)) : name)
    }
}
