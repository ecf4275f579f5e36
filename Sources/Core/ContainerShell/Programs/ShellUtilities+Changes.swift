import Basics

// Programs that modify files.
extension ShellUtilities {
    mutating func change(
        _ program: ShellProgram,
        _ arguments: [String]
    ) throws(ShellError) {
        switch program {
        case .touch: try touch(arguments)
        case .mkdir: try mkdir(arguments)
        case .rmdir:
            for path in try ProgramOptions("rmdir", arguments, flags: "p").rest {
                let whole = absolute(path)
                attempt("rmdir", "'\(path)'", path: whole) { (files) throws(FileError) in
                    guard let entry = files.entry(at: whole, followingLinks: false) else {
                        throw .notFound
                    }
                    guard entry.isDirectory else { throw .notDirectory }
                }
            }
        case .rm: try rm(arguments)
        case .cp: try copy(arguments)
        case .mv: try move(arguments)
        case .ln: try ln(arguments)
        case .chmod: try chmod(arguments)
        case .chown, .chgrp: try chown(program, arguments)
        case .mktemp: try mktemp(arguments)
        default: try dd(arguments)
        }
    }

    /// Removes a directory if `check` succeeds.
    private mutating func attempt(
        _ name: String,
        _ shown: String,
        path: String,
        _ check: (inout FileTree) throws(FileError) -> Void
    ) {
        let now = now
        attempt(name, shown) { (files) throws(FileError) in
            try check(&files)
            try files.remove(path, at: now)
        }
    }

    private mutating func touch(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions("touch", arguments, flags: "cham", valued: "drt")
        guard !options.rest.isEmpty else { throw ShellError(message: "touch: a file is missing") }
        var time = now
        if let other = options.values["r"], let entry = files.entry(at: absolute(other)) {
            time = entry.modified
        }
        for path in options.rest {
            let whole = absolute(path)
            attempt("touch", path) { (files) throws(FileError) in
                if files.entry(at: whole) != nil {
                    try files.setModified(whole, time)
                } else if !options.has("c") {
                    try files.write([], to: whole, at: time)
                }
            }
        }
    }

    private mutating func mkdir(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions(
            "mkdir",
            arguments,
            flags: "pv",
            valued: "m",
            longNames: ["parents": "p", "mode": "m"]
        )
        let now = now
        for path in options.rest {
            let whole = absolute(path)
            do throws(FileError) {
                let mode = options.values["m"].flatMap {
                    FileMode.changed(0o755, by: $0, isDirectory: true)
                }
                try files.makeDirectory(
                    whole,
                    withParents: options.has("p"),
                    mode: mode ?? 0o755,
                    at: now
                )
            } catch {
                complain("mkdir: can't create directory '\(path)': \(error.message)")
            }
        }
    }

    private mutating func rm(_ arguments: [String]) throws(ShellError) {
        let longNames: [String: Character] = ["recursive": "r", "force": "f"]
        let options = try ProgramOptions("rm", arguments, flags: "rRfiv", longNames: longNames)
        let isRecursive = options.has("r") || options.has("R")
        let now = now
        for path in options.rest {
            let whole = absolute(path)
            let name = ContainerPath.name(of: path)
            if name == "." || name == ".." {
                complain("rm: refusing to remove '.' or '..' directory")
                continue
            }
            do throws(FileError) {
                if !isRecursive, files.entry(at: whole, followingLinks: false)?.isDirectory ?? false
                {
                    throw .isDirectory
                }
                try files.remove(whole, recursively: isRecursive, at: now)
            } catch {
                if error == .notFound, options.has("f") { continue }
                complain("rm: can't remove '\(path)': \(error.message)")
            }
        }
    }

    /// Returns the destination: the source's name inside `path` if that is a directory, otherwise
    /// `path`.
    private func target(_ path: String, for source: String) -> String {
        let whole = absolute(path)
        guard files.entry(at: whole)?.isDirectory ?? false else { return whole }
        return whole + "/" + ContainerPath.name(of: source)
    }

    private func lastAndOthers(
        _ name: String,
        _ options: ProgramOptions
    ) throws(ShellError) -> (last: String, others: [String]) {
        var rest = options.rest
        if let directory = options.values["t"] { return (directory, rest) }
        guard rest.count > 1, let last = rest.popLast() else {
            throw ShellError(message: "\(name): missing file operand")
        }
        if rest.count > 1, !(files.entry(at: absolute(last))?.isDirectory ?? false) {
            throw ShellError(message: "\(name): target '\(last)' is not a directory")
        }
        return (last, rest)
    }

    private mutating func copy(_ arguments: [String]) throws(ShellError) {
        let longNames: [String: Character] = ["recursive": "r", "force": "f", "archive": "a"]
        let options = try ProgramOptions(
            "cp",
            arguments,
            flags: "rRaflLPdpuvi",
            valued: "t",
            longNames: longNames
        )
        let isRecursive = ["r", "R", "a"].contains { options.has($0) }
        let (last, sources) = try lastAndOthers("cp", options)
        let now = now
        for source in sources {
            let target = target(last, for: source)
            let from = absolute(source)
            do throws(FileError) {
                guard let entry = files.entry(at: from, followingLinks: false) else {
                    throw .notFound
                }
                if entry.isDirectory {
                    guard isRecursive else {
                        complain("cp: omitting directory '\(source)'")
                        continue
                    }
                    try files.merge(from, into: target, keepingOwner: options.has("a"), at: now)
                } else if case .link = entry.kind, isRecursive {
                    try files.copy(from, to: target, keepingOwner: options.has("a"), at: now)
                } else {
                    guard let real = files.realPath(from) else { throw .notFound }
                    guard real != files.realPath(target) else {
                        complain("cp: '\(source)' and '\(last)' are the same file")
                        continue
                    }
                    guard let file = files.entry(at: real), files.may(4, file) else {
                        throw .permissionDenied
                    }
                    try files.copy(real, to: files.realPath(target) ?? target, at: now)
                }
            } catch {
                complain(
                    "cp: can't \(error == .notFound ? "stat" : "create") '\(source)': \(error.message)"
                )
            }
        }
    }

    private mutating func move(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions("mv", arguments, flags: "fnivT", valued: "t")
        let (last, sources) = try lastAndOthers("mv", options)
        let now = now
        for source in sources {
            let target = target(last, for: source)
            do throws(FileError) {
                if options.has("n"), files.entry(at: target) != nil { continue }
                try files.move(absolute(source), to: target, at: now)
            } catch {
                complain("mv: can't rename '\(source)': \(error.message)")
            }
        }
    }

    /// `ln`.
    ///
    /// A hard link is simulated as a copy of its target's current content.
    private mutating func ln(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions("ln", arguments, flags: "sfnvT")
        guard let source = options.rest.first else {
            throw ShellError(message: "ln: missing file operand")
        }
        let target = target(options.rest.dropFirst().first ?? ".", for: source)
        let now = now
        let (shown, from) = (options.rest.last ?? source, absolute(source))
        attempt("ln", shown) { (files) throws(FileError) in
            if options.has("f"), files.entry(at: target, followingLinks: false) != nil {
                try files.remove(target, at: now)
            }
            if options.has("s") { return try files.link(target, to: source, at: now) }
            guard files.entry(at: target, followingLinks: false) == nil else { throw .exists }
            try files.copy(from, to: target, keepingOwner: true, at: now)
        }
    }

    // MARK: - Permissions

    /// Returns a path and, for a directory, all paths below it.
    private func all(_ path: String) -> [String] {
        guard files.entry(at: path, followingLinks: false)?.isDirectory ?? false else {
            return [path]
        }
        return [path] + files.names(in: path).flatMap { all(path + "/" + $0) }
    }

    private mutating func chmod(_ arguments: [String]) throws(ShellError) {
        // `-x` is a mode, not an option.
        let isRecursive = arguments.contains("-R")
        var rest = arguments.filter { !["-R", "-v", "-f", "-c"].contains($0) }[...]
        guard let mode = rest.popFirst(), !rest.isEmpty else {
            throw ShellError(message: "chmod: a mode and a file are needed")
        }
        for path in rest {
            for item in isRecursive ? all(absolute(path)) : [absolute(path)] {
                guard let entry = files.entry(at: item) else {
                    complain("chmod", path, .notFound)
                    continue
                }
                guard
                    let new = FileMode.changed(entry.mode, by: mode, isDirectory: entry.isDirectory)
                else { throw ShellError(message: "chmod: invalid mode '\(mode)'") }
                attempt("chmod", path) { (files) throws(FileError) in try files.setMode(item, new) }
            }
        }
    }

    private mutating func chown(
        _ program: ShellProgram,
        _ arguments: [String]
    ) throws(ShellError) {
        let name = program.rawValue
        let options = try ProgramOptions(name, arguments, flags: "Rhvfc")
        guard let owner = options.rest.first, options.rest.count > 1 else {
            throw ShellError(message: "\(name): an owner and a file are needed")
        }
        let parts = owner.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        let user = program == .chown ? parts[0] : ""
        let group = program == .chgrp ? owner : parts.count > 1 ? parts[1] : ""
        let userNumber = user.isEmpty ? nil : files.person(user)?.actor.user
        let groupNumber = group.isEmpty ? nil : files.group(group)
        if !user.isEmpty, userNumber == nil {
            throw ShellError(message: "\(name): unknown user \(user)")
        }
        if !group.isEmpty, groupNumber == nil {
            throw ShellError(message: "\(name): unknown group \(group)")
        }
        for path in options.rest.dropFirst() {
            for item in options.has("R") ? all(absolute(path)) : [absolute(path)] {
                attempt(name, path) { (files) throws(FileError) in
                    try files.setOwner(item, user: userNumber, group: groupNumber)
                }
            }
        }
    }

    // MARK: - mktemp and dd

    private mutating func mktemp(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions("mktemp", arguments, flags: "dqut", valued: "p")
        let directory = options.values["p"] ?? "/tmp"
        let template = options.rest.first ?? "\(directory)/tmp.XXXXXX"
        guard template.hasSuffix("XXXXXX") else {
            throw ShellError(message: "mktemp: \(template): Invalid argument")
        }
        let letters = Array("abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789")
        var number = UInt64(bitPattern: now.nanoseconds) &* 0x9E37_79B9_7F4A_7C15
        var path = ""
        repeat {
            var end = ""
            for _ in 0..<6 {
                number = number &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                end.append(letters[Int(number >> 33) % letters.count])
            }
            path = template.dropLast(6) + end
        } while files.entry(at: absolute(path)) != nil
        let (whole, now) = (absolute(path), now)
        attempt("mktemp", path) { (files) throws(FileError) in
            if options.has("d") {
                try files.makeDirectory(whole, mode: 0o700, at: now)
            } else {
                try files.write([], to: whole, mode: 0o600, at: now)
            }
        }
        if output.code == 0 { write(path + "\n") }
    }

    private mutating func dd(_ arguments: [String]) throws(ShellError) {
        var values: [String: String] = [:]
        for argument in arguments {
            let parts = argument.split(separator: "=", maxSplits: 1).map(String.init)
            guard parts.count == 2 else {
                throw ShellError(message: "dd: unrecognized operand '\(argument)'")
            }
            values[parts[0]] = parts[1]
        }
        let size = try Self.size(values["bs"] ?? "512", "dd")
        let count = try values["count"].map { (text) throws(ShellError) in
            try Self.size(text, "dd")
        }
        guard let source = values["if"] else {
            throw ShellError(message: "dd: the simulated shell requires if=FILE")
        }
        let desired = count.map { $0.multipliedReportingOverflow(by: size) }
        let limit = desired.map { $0.overflow ? Int.max : $0.partialValue } ?? .max
        var bytes: [UInt8]
        do throws(FileError) {
            if case .device(_, let minor) = files.entry(at: absolute(source))?.kind, minor != 3 {
                guard limit <= FileTree.capacity else { throw .noSpace }
                bytes = [UInt8](repeating: 0, count: limit)
            } else {
                bytes = Array((try files.read(absolute(source)) ?? []).prefix(limit))
            }
            if let target = values["of"] {
                try files.write(bytes, to: absolute(target), at: now)
            } else {
                output.out += bytes
            }
        } catch {
            throw ShellError(message: "dd: can't open '\(source)': \(error.message)")
        }
        let (whole, part) = (bytes.count / size, bytes.count % size == 0 ? 0 : 1)
        let records = "\(whole)+\(part) records"
        output.error += Array("\(records) in\n\(records) out\n\(bytes.count) bytes copied\n".utf8)
    }

    /// `512`, `1K`, `10M`.
    static func size(_ text: String, _ name: String) throws(ShellError) -> Int {
        let digits = text.prefix { $0.isNumber }
        let unit = text.dropFirst(digits.count).lowercased()
        let factors = [
            "": 1, "b": 512, "k": 1_024, "kb": 1_000, "kib": 1_024, "m": 1_048_576, "mb": 1_000_000,
            "mib": 1_048_576, "g": 1_073_741_824,
        ]
        guard let number = Int(digits), let factor = factors[unit], number > 0,
            number <= Int.max / factor
        else { throw ShellError(message: "\(name): invalid number '\(text)'") }
        return number * factor
    }
}

/// File permissions in the notations of `chmod` and `ls`.
enum FileMode {
    /// Applies a mode such as `755`, `u+x`, `go-w`, `a=r` or a list of these.
    ///
    /// Returns `nil` if it is invalid.
    static func changed(_ mode: UInt16, by text: String, isDirectory: Bool) -> UInt16? {
        if let number = UInt16(text, radix: 8) { return number <= 0o7777 ? number : nil }
        var mode = mode
        for clause in text.split(separator: ",", omittingEmptySubsequences: false) {
            let who = clause.prefix { "ugoa".contains($0) }
            let rest = clause.dropFirst(who.count)
            guard let symbol = rest.first, "+-=".contains(symbol) else { return nil }
            var mask: UInt16 = 0
            for letter in who.isEmpty ? "a" : who {
                mask |=
                    letter == "u"
                    ? 0o4700 : letter == "g" ? 0o2070 : letter == "o" ? 0o1007 : 0o7777
            }
            var rights: UInt16 = 0
            for letter in rest.dropFirst() {
                switch letter {
                case "r": rights |= 0o444
                case "w": rights |= 0o222
                case "x": rights |= 0o111
                case "X": rights |= isDirectory || mode & 0o111 != 0 ? 0o111 : 0
                case "s": rights |= 0o6000
                case "t": rights |= 0o1000
                default: return nil
                }
            }
            switch symbol {
            case "+": mode |= rights & mask
            case "-": mode &= ~(rights & mask)
            default: mode = mode & ~mask | rights & mask
            }
        }
        return mode
    }

    /// Formats the file type and permissions as `ls -l` does, such as `drwxr-xr-x`.
    static func shown(_ entry: FileTree.Entry) -> String {
        let kind =
            switch entry.kind {
            case .directory: "d"
            case .link: "l"
            case .device: "c"
            case .file, .secret: "-"
            }
        var text = kind
        for shift: UInt16 in [6, 3, 0] {
            let rights = entry.mode >> shift & 7
            text += rights & 4 != 0 ? "r" : "-"
            text += rights & 2 != 0 ? "w" : "-"
            let special = entry.mode & [6: 0o4000, 3: 0o2000, 0: 0o1000][shift, default: 0] != 0
            let letter = shift == 0 ? "t" : "s"
            let isRun = rights & 1 != 0
            text += special ? (isRun ? letter : letter.uppercased()) : isRun ? "x" : "-"
        }
        return text
    }
}
