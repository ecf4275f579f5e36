import Basics

// Programs that wait, query the cluster or run other programs.
extension ShellProcess {
    /// Starts a program that sleeps or waits for the cluster, such as `sleep` or `ping`.
    ///
    /// Returns `false` for other programs.
    mutating func startSlow(
        _ program: ShellProgram,
        _ arguments: [String],
        _ index: Int
    ) throws(ShellError) -> Bool {
        switch program {
        case .sleep, .usleep:
            var total = Duration.zero
            guard !arguments.isEmpty else {
                throw ShellError(message: "sleep: a time is missing")
            }
            for text in arguments {
                guard let time = Self.duration(text) else {
                    throw ShellError(message: "sleep: invalid number '\(text)'")
                }
                total += program == .usleep ? time / 1_000_000 : time
            }
            push(.program(.sleep), index)
            jobs[index].state = .sleeping(until: now + min(total, Self.longestSleep))
        case .yes:
            let line =
                Array((arguments.isEmpty ? "y" : arguments.joined(separator: " ")).utf8) + [0x0A]
            let times = max(1, 4_096 / line.count)
            push(.program(.yes(Array(repeatElement(line, count: times).joined()))), index)
        case .top:
            let options = try ProgramOptions("top", arguments, flags: "bmH", valued: "ndp")
            showsTopOnce(options.values["n"] == "1", index)
        case .nc:
            guard arguments.contains(where: { $0.hasPrefix("-") && $0.contains("l") }) else {
                throw ShellError(message: "nc: only listening (-l) is simulated")
            }
            push(.program(.forever), index)
        case .ping: try ping(arguments, index)
        case .nslookup:
            guard let name = arguments.first(where: { !$0.hasPrefix("-") }) else {
                throw ShellError(message: "Usage: nslookup HOST [SERVER]")
            }
            push(.program(.asked), index)
            ask(.lookUp(name), index)
        case .getent:
            guard arguments.count > 1, ["hosts", "ahosts", "ahostsv4"].contains(arguments[0]) else {
                throw ShellError(message: "getent: only hosts are simulated", code: 3)
            }
            if let address = address(in: arguments[1]) {
                write(
                    .out(
                        "\(ShellUtilities.filled(address, 17)) \(arguments[1])  \(arguments[1])\n"
                    ),
                    index
                )
                finish(index, 0)
            } else {
                push(.program(.ping(.init(finding: arguments[1]))), index)
                ask(.address(of: arguments[1]), index)
            }
        case .wget, .curl: try fetch(program.rawValue, arguments, index)
        default: return false
        }
        return true
    }

    private mutating func showsTopOnce(_ isOnce: Bool, _ index: Int) {
        guard isOnce else { return push(.program(.top), index) }
        proceed(.top, index)
        jobs[index].frames.removeLast()
        jobs[index].state = .ready
        finish(index, 0)
    }

    /// The longest sleep, which is a hundred years.
    ///
    /// Longer sleeps could overflow the clock.
    private static let longestSleep = Duration.seconds(3_153_600_000)

    /// Parses `5`, `0.5`, `2m` or `infinity`.
    ///
    /// Returns `nil` for anything else.
    static func duration(_ text: String) -> Duration? {
        if text == "infinity" || text == "inf" { return longestSleep }
        let units: [Character: Double] = ["s": 1, "m": 60, "h": 3_600, "d": 86_400]
        let unit = text.last.flatMap { units[$0] }
        guard let number = Double(unit == nil ? text : String(text.dropLast())), number >= 0,
            number.isFinite, text.first.map({ $0.isNumber || $0 == "." }) ?? false
        else { return nil }
        return .milliseconds(Int64(min(number * (unit ?? 1), 3_153_600_000) * 1_000))
    }

    // MARK: - Wrapper programs

    /// Starts a program that runs another program.
    ///
    /// Returns `false` for other programs.
    mutating func startOther(
        _ program: ShellProgram,
        _ arguments: [String],
        _ environment: [(name: String, value: String)],
        _ index: Int
    ) throws(ShellError) -> Bool {
        // Each of these programs starts the next one recursively.
        let wrappers: [ShellProgram] = [.busybox, .nohup, .time, .nice, .env, .timeout]
        guard wrappers.contains(program) else { return false }
        let depth = arguments.count { word in wrappers.contains { word.hasSuffix($0.rawValue) } }
        guard depth <= 100 else {
            throw ExceededLimit(what: "the command", limit: "100 nested programs")
                .failure(of: program.rawValue)
        }
        var rest = arguments[...]
        switch program {
        case .busybox, .nohup, .time:
            while let first = rest.first, first.hasPrefix("-") { rest.removeFirst() }
        case .nice:
            if rest.first == "-n" { rest.removeFirst(min(2, rest.count)) }
        case .env: return try env(arguments, environment, index)
        case .timeout: return try timeout(arguments, index)
        default: return false
        }
        guard let name = rest.popFirst() else {
            write(.out(ShellProgram.help), index)
            finish(index, 0)
            return true
        }
        runProgram(name, Array(rest), environment, index)
        return true
    }

    private mutating func env(
        _ arguments: [String],
        _ environment: [(name: String, value: String)],
        _ index: Int
    ) throws(ShellError) -> Bool {
        var environment = environment
        var rest = arguments[...]
        while let word = rest.first, word.hasPrefix("-") || word.contains("=") {
            rest.removeFirst()
            if word == "-i" || word == "-" {
                environment = []
            } else if word == "-u" {
                let name = rest.popFirst()
                environment.removeAll { $0.name == name }
            } else if word.hasPrefix("-") {
                throw ShellError(message: "env: unrecognized option: \(word.dropFirst())")
            } else {
                let parts = word.split(
                    separator: "=",
                    maxSplits: 1,
                    omittingEmptySubsequences: false
                )
                environment.removeAll { $0.name == parts[0] }
                environment.append((String(parts[0]), String(parts[1])))
            }
        }
        guard let name = rest.popFirst() else {
            write(.out(environment.map { "\($0.name)=\($0.value)\n" }.joined()), index)
            finish(index, 0)
            return true
        }
        // Keep the removed variables from being inherited from the shell.
        for (name, _) in jobs[index].environment
        where !environment.contains(where: { $0.name == name }) {
            environment.append((name, ""))
        }
        runProgram(name, Array(rest), environment, index)
        return true
    }

    private mutating func timeout(_ arguments: [String], _ index: Int) throws(ShellError) -> Bool {
        let options = try ProgramOptions("timeout", arguments, valued: "sk", stopsEarly: true)
        guard options.rest.count > 1, let time = Self.duration(options.rest[0]) else {
            throw ShellError(message: "timeout: a time and a program are needed")
        }
        let signal = options.values["s"].flatMap { ShellSignal.number($0) } ?? 15
        let words = options.rest.dropFirst().map { ScriptWord(quoted: $0) }
        guard let child = fork(index, .simple(SimpleCommand(words: words))) else { return true }
        push(.program(.timed(job: child, until: now + time, signal: signal)), index)
        jobs[index].state = .sleeping(until: now + time)
        return true
    }

    // MARK: - Networking

    private static func isAddress(_ text: String) -> Bool {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
    }

    /// Resolves a name using the container's `/etc/hosts`.
    func address(in host: String) -> String? {
        if Self.isAddress(host) { return host }
        guard case .file(let bytes) = files.entry(at: "/etc/hosts")?.kind else { return nil }
        for line in String(decoding: bytes, as: UTF8.self).split(separator: "\n") {
            let words = line.prefix { $0 != "#" }.split { $0 == " " || $0 == "\t" }
            if words.dropFirst().contains(where: { $0 == host }), Self.isAddress(String(words[0])) {
                return String(words[0])
            }
        }
        return nil
    }

    private mutating func ping(_ arguments: [String], _ index: Int) throws(ShellError) {
        let options = try ProgramOptions("ping", arguments, flags: "q46Dn", valued: "cwWisItAp")
        guard let host = options.rest.first else {
            throw ShellError(message: "ping: a host is missing")
        }
        var ping = PingRun(host: host)
        ping.most = options.values["c"].flatMap { Int($0) }
        if ping.most == nil { ping.most = options.values["w"].flatMap { Int($0) } }
        ping.pause = max(
            .milliseconds(200),
            options.values["i"].flatMap { Self.duration($0) } ?? .seconds(1)
        )
        ping.isQuiet = options.has("q")
        if let address = address(in: host) {
            begin(ping, at: address, index)
        } else {
            push(.program(.ping(ping)), index)
            ask(.address(of: host), index)
        }
    }

    private mutating func begin(_ ping: PingRun, at address: String, _ index: Int) {
        var ping = ping
        ping.address = address
        push(.program(.ping(ping)), index)
        write(.out("PING \(ping.host) (\(address)): 56 data bytes\n"), index)
        connect(address, index)
    }

    private mutating func connect(_ address: String, _ index: Int) {
        let isOwn =
            address.hasPrefix("127.") || setting.addresses.contains { $0.hasPrefix(address + "/") }
        if isOwn { jobs[index].answer = ShellOutput() } else { ask(.echo(from: address), index) }
    }

    mutating func proceed(_ ping: PingRun, _ index: Int) {
        var ping = ping
        guard let response = jobs[index].answer else {
            // The pause between pings has elapsed, so send the next ping.
            push(.program(.ping(ping)), index)
            return connect(ping.address, index)
        }
        jobs[index].answer = nil
        if ping.isLookUp { return show(response, of: ping.host, index) }
        if ping.address.isEmpty {
            let address = String(decoding: response.out.prefix { $0 != 0x0A }, as: UTF8.self)
            guard response.code == 0, !address.isEmpty else {
                let note = String(decoding: response.error.filter { $0 != 0x0A }, as: UTF8.self)
                let reason = note.isEmpty ? "" : " (\(note))"
                return self.respond(
                    .error("ping: bad address '\(ping.host)'\(reason)\n", code: 1),
                    index
                )
            }
            return begin(ping, at: address, index)
        }
        ping.note(response.code == 0)
        if response.code == 0, !ping.isQuiet {
            let line = "64 bytes from \(ping.address): seq=\(ping.sent - 1) ttl=64 (simulated)\n"
            write(.out(line), index)
        }
        if let most = ping.most, ping.sent >= most {
            write(ping.statistics, index)
            return finish(index, ping.received > 0 ? 0 : 1)
        }
        push(.program(.ping(ping)), index)
        jobs[index].state = .sleeping(until: now + ping.pause)
    }

    /// Prints a resolved address in the format of `getent hosts`.
    private mutating func show(_ response: ShellOutput, of host: String, _ index: Int) {
        let address = String(decoding: response.out.prefix { $0 != 0x0A }, as: UTF8.self)
        guard response.code == 0, !address.isEmpty else { return finish(index, 2) }
        self.respond(.out("\(ShellUtilities.filled(address, 17)) \(host)  \(host)\n"), index)
    }

    private mutating func fetch(
        _ tool: String,
        _ arguments: [String],
        _ index: Int
    ) throws(ShellError) {
        let isWget = tool == "wget"
        let words: [String: Character] = [
            "spider": "Z", "quiet": "q", "silent": "s", "fail": "f", "head": "I", "timeout": "T",
            "max-time": "m", "tries": "t", "output-document": "O", "output": "o", "header": "H",
            "no-check-certificate": "N", "no-verbose": "q", "show-error": "S",
            "connect-timeout": "m",
            "location": "L", "include": "i", "request": "X", "data": "d", "insecure": "k",
            "write-out": "w", "user": "u", "retry": "R",
        ]
        let options = try ProgramOptions(
            tool,
            arguments,
            flags: isWget ? "qcSZNsf" : "sSfIiLkvgZNq#O",
            valued: isWget ? "OTtUPYoHm" : "oHXdmuwATR",
            longNames: words
        )
        guard let address = options.rest.first,
            let fetch = ShellFetch(
                tool: tool,
                address: address,
                showsHead: !isWget && (options.has("I") || options.has("i")),
                failsOnStatus: isWget || options.has("f")
            )
        else {
            if options.rest.first?.hasPrefix("https:") ?? false {
                throw ShellError(message: "\(tool): https is not simulated: use http://")
            }
            throw ShellError(message: "\(tool): an address such as http://web/ is needed")
        }
        var run = FetchRun(fetch: fetch, isQuiet: options.has("q") || options.has("s"))
        let name = ContainerPath.name(of: fetch.path)
        let file = name == "/" ? "index.html" : name
        run.path =
            isWget ? options.values["O"] ?? file : options.has("O") ? file : options.values["o"]
        if options.has("Z") { run.path = "/dev/null" }
        if run.path == "-" { run.path = nil }
        push(.program(.fetch(run)), index)
        let known = Self.isAddress(fetch.host) ? nil : self.address(in: fetch.host)
        ask(.fetch(known.map { ShellFetch(fetch, host: $0) } ?? fetch), index)
    }
}

extension PingRun {
    /// Creates a run that only resolves a name.
    init(finding host: String) {
        self.init(host: host)
        isLookUp = true
    }
}
