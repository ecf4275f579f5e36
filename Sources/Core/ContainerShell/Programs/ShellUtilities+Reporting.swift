import Basics

// Programs that print information about the container.
extension ShellUtilities {
    mutating func announce(_ program: ShellProgram, _ arguments: [String]) throws(ShellError) {
        switch program {
        case .arch: write("x86_64\n")
        case .date: try date(arguments)
        case .free:
            write(
                "              total        used        free      shared  buff/cache   available\n"
            )
            write(
                "Mem:        1048576       65536      983040           0           0      983040\n"
            )
        case .groups:
            write((files.name(ofGroup: person.actor.group) ?? "\(person.actor.group)") + "\n")
        case .hostname:
            if arguments.contains("-i") {
                write(addresses.joined(separator: " ") + "\n")
            } else if arguments.contains(where: { !$0.hasPrefix("-") }) {
                throw ShellError(message: "hostname: sethostname: Operation not permitted")
            } else {
                write(setting.hostname + "\n")
            }
        case .id: id(arguments)
        case .ifconfig: write(interfaces)
        case .ip: try ip(arguments)
        case .nproc: write("1\n")
        case .printenv: printenv(arguments)
        case .ps:
            write("PID   USER     TIME  COMMAND\n")
            for process in processes {
                let user = Self.filled(String(process.user.prefix(8)), 8)
                write("\(Self.padded(process.number, 5)) \(user)  0:00 \(process.title)\n")
            }
        case .pwd: write(directory + "\n")
        case .tty:
            write(setting.isTerminal ? "/dev/pts/0\n" : "not a tty\n")
            output.code = setting.isTerminal ? 0 : 1
        case .uname: try uname(arguments)
        case .uptime:
            write(
                " \(now.formatted("%H:%M:%S")) up 1 min,  load average: 0.00, 0.00, 0.00\n"
            )
        case .which:
            let path = environment.first { $0.name == "PATH" }?.value ?? ShellProgram.path
            for name in arguments where !name.hasPrefix("-") {
                switch ShellProgram.find(name, files, directory: directory, path: path) {
                case .missing, .denied: output.code = 1
                case .script(let path): write(path + "\n")
                case .program, .shell: write((name.contains("/") ? name : "/bin/" + name) + "\n")
                }
            }
        case .whoami:
            if files.name(ofUser: person.actor.user) == nil, UInt32(person.name) != nil {
                throw ShellError(message: "whoami: unknown uid \(person.actor.user)")
            }
            write(person.name + "\n")
        default:
            throw ShellError(
                message: "\(program.rawValue): not available in the simulated shell",
                code: 127
            )
        }
    }

    private var addresses: [String] {
        setting.addresses.map { String($0.prefix { $0 != "/" }) }
    }

    private mutating func date(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions(
            "date",
            arguments,
            flags: "uRI",
            valued: "d",
            longNames: ["utc": "u", "date": "d"]
        )
        var time = now
        if let text = options.values["d"] {
            let seconds = text.hasPrefix("@") ? Int64(text.dropFirst()) : nil
            let known =
                WallTime(rfc3339: text.replacing(" ", with: "T") + "Z") ?? WallTime(rfc3339: text)
            if let seconds, seconds.magnitude < 1 << 33 {
                time = WallTime(nanoseconds: seconds * 1_000_000_000)
            } else if let known {
                time = known
            } else if text != "now" {
                throw ShellError(message: "date: invalid date '\(text)'")
            }
        }
        var format = "%a %b %e %H:%M:%S %Z %Y"
        if options.has("R") { format = "%a, %d %b %Y %H:%M:%S %z" }
        if options.has("I") { format = "%Y-%m-%d" }
        if let desired = options.rest.first {
            guard desired.hasPrefix("+") else {
                throw ShellError(message: "date: can't set date: Operation not permitted")
            }
            format = String(desired.dropFirst())
        }
        write(time.formatted(format) + "\n")
    }

    private mutating func id(_ arguments: [String]) {
        let user = arguments.first { !$0.hasPrefix("-") }
        guard let who = user.map({ files.person($0) }) ?? person else {
            return complain("id: unknown user \(user ?? "")")
        }
        let flags = arguments.filter { $0.hasPrefix("-") }.joined()
        let group = files.name(ofGroup: who.actor.group)
        if flags.contains("u") {
            return write((flags.contains("n") ? who.name : "\(who.actor.user)") + "\n")
        }
        if flags.contains("g") || flags.contains("G") {
            let more = flags.contains("G") && user == nil ? setting.groups : []
            let numbers = [who.actor.group] + more.compactMap { files.group($0) }
            let fields = numbers.map { number in
                (flags.contains("n") ? files.name(ofGroup: number) : nil) ?? "\(number)"
            }
            return write(fields.joined(separator: " ") + "\n")
        }
        let name = files.name(ofUser: who.actor.user).map { "(\($0))" } ?? ""
        let groupName = group.map { "(\($0))" } ?? ""
        write("uid=\(who.actor.user)\(name) gid=\(who.actor.group)\(groupName)")
        write(who.actor.user == 0 ? " groups=\(who.actor.group)\(groupName)\n" : "\n")
    }

    private mutating func uname(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions("uname", arguments, flags: "asnrvmpio")
        let fields: [(Character, String)] = [
            ("s", "Linux"), ("n", setting.hostname), ("r", "6.12.0-simulated"), ("v", "#1 SMP"),
            ("m", "x86_64"), ("o", "Linux"),
        ]
        let desired = fields.filter {
            options.has("a") || options.has($0.0) || (options.letters.isEmpty && $0.0 == "s")
        }
        write(desired.map(\.1).joined(separator: " ") + "\n")
    }

    private mutating func printenv(_ arguments: [String]) {
        guard let name = arguments.first else {
            for (name, value) in environment { write("\(name)=\(value)\n") }
            return
        }
        if let value = environment.first(where: { $0.name == name })?.value {
            write(value + "\n")
        } else {
            output.code = 1
        }
    }

    // MARK: - Addresses

    private var interfaces: String {
        addresses.enumerated().map { index, address in
            "eth\(index)      Link encap:Ethernet\n          inet addr:\(address)\n"
                + "          UP BROADCAST RUNNING MULTICAST  MTU:1450  Metric:1\n\n"
        }
        .joined()
            + "lo        Link encap:Local Loopback\n          inet addr:127.0.0.1  Mask:255.0.0.0\n"
            + "          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n"
    }

    private mutating func ip(_ arguments: [String]) throws(ShellError) {
        let subject = arguments.first { !$0.hasPrefix("-") } ?? "address"
        guard !subject.hasPrefix("r") else {
            for (index, address) in setting.addresses.enumerated() {
                write("\(address) dev eth\(index) scope link\n")
            }
            return
        }
        guard subject.hasPrefix("a") || subject.hasPrefix("l") else {
            throw ShellError(message: "ip: '\(subject)': only addr, link and route are simulated")
        }
        write(
            "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 state UNKNOWN\n    inet 127.0.0.1/8 scope host lo\n"
        )
        for (index, address) in setting.addresses.enumerated() {
            write(
                "\(index + 2): eth\(index): <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 state UP\n"
            )
            write("    inet \(address) scope global eth\(index)\n")
        }
    }
}
