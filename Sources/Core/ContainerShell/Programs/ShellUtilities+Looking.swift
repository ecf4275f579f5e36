import Basics

// Programs that inspect files.
extension ShellUtilities {
    mutating func look(_ program: ShellProgram, _ arguments: [String]) throws(ShellError) {
        switch program {
        case .ls: try list(arguments)
        case .stat: try stat(arguments)
        case .find: try find(arguments)
        case .du: try du(arguments)
        case .df:
            write("Filesystem           1K-blocks      Used Available Use% Mounted on\n")
            let (size, used) = (FileTree.capacity / 1_024, files.size / 1_024)
            write(
                "overlay              \(Self.padded(size, 9)) \(Self.padded(used, 9)) "
                    + "\(Self.padded(size - used, 9)) \(Self.padded(used * 100 / size, 3))% /\n"
            )
        case .readlink:
            let options = try ProgramOptions("readlink", arguments, flags: "fn")
            for path in options.rest {
                let whole = absolute(path)
                if options.has("f") {
                    write((files.realPath(whole) ?? ContainerPath.plain(whole)) + "\n")
                } else if case .link(let target) =
                    files.entry(at: whole, followingLinks: false)?.kind
                {
                    write(target + "\n")
                } else {
                    output.code = 1
                }
            }
        default:
            for path in arguments where !path.hasPrefix("-") {
                if let real = files.realPath(absolute(path)) {
                    write(real + "\n")
                } else {
                    complain("realpath", path, .notFound)
                }
            }
        }
    }

    static func padded(_ value: some CustomStringConvertible, _ width: Int) -> String {
        let text = value.description
        return String(repeating: " ", count: max(0, width - text.count)) + text
    }

    static func filled(_ text: String, _ width: Int) -> String {
        text + String(repeating: " ", count: max(0, width - text.count))
    }

    // MARK: - ls

    private struct Item {
        var name: String
        var path: String
        var entry: FileTree.Entry
    }

    private mutating func list(_ arguments: [String]) throws(ShellError) {
        let flags = "1aAlhdFprRtSLniskcCx"
        let options = try ProgramOptions(
            "ls",
            arguments,
            flags: flags,
            longNames: ["all": "a", "color": "1"]
        )
        var single: [Item] = []
        var directories: [Item] = []
        for name in options.rest.isEmpty ? ["."] : options.rest {
            let path = absolute(name)
            // A link given as an argument is followed, except with `-l`.
            let follows = !options.has("l") || name.hasSuffix("/")
            guard
                let entry = files.entry(at: path, followingLinks: follows)
                    ?? files.entry(at: path, followingLinks: false)
            else {
                complain("ls", name, .notFound)
                continue
            }
            let item = Item(name: name, path: path, entry: entry)
            if entry.isDirectory, !options.has("d") {
                if files.may(4, entry) {
                    directories.append(item)
                } else {
                    complain("ls: can't open '\(name)': Permission denied")
                }
            } else {
                single.append(item)
            }
        }
        show(single, options)
        let hasTitles = options.rest.count > 1 || options.has("R")
        while !directories.isEmpty {
            let directory = directories.removeFirst()
            if hasTitles { write((output.out.isEmpty ? "" : "\n") + directory.name + ":\n") }
            let items = items(of: directory, options)
            if options.has("l") {
                let blocks = items.reduce(0) { $0 + ($1.entry.size + 4_095) / 4_096 * 4 }
                write("total \(blocks)\n")
            }
            show(items, options)
            guard options.has("R") else { continue }
            // Do not recurse into links, because they may form cycles.
            let inner = items.filter {
                $0.name != "." && $0.name != ".."
                    && files.entry(at: $0.path, followingLinks: false)?.isDirectory ?? false
            }
            directories =
                inner.map {
                    Item(name: directory.name + "/" + $0.name, path: $0.path, entry: $0.entry)
                }
                + directories
        }
    }

    private func items(of directory: Item, _ options: ProgramOptions) -> [Item] {
        let shows = options.has("a") || options.has("A")
        let names = files.names(in: directory.path).filter { shows || !$0.hasPrefix(".") }
        let own = options.has("a") ? [".", ".."] : []
        return (own + names).compactMap { name in
            let path = directory.path + "/" + name
            return files.entry(at: path, followingLinks: options.has("L"))
                .map { Item(name: name, path: path, entry: $0) }
        }
    }

    private mutating func show(_ items: [Item], _ options: ProgramOptions) {
        var items = items
        if options.has("t") { items.sort { $0.entry.modified > $1.entry.modified } }
        if options.has("S") { items.sort { $0.entry.size > $1.entry.size } }
        if options.has("r") { items.reverse() }
        for item in items {
            var name = item.name
            if item.entry.isDirectory, options.has("p") || options.has("F") { name += "/" }
            if options.has("F"), case .link = item.entry.kind { name += "@" }
            if options.has("F"), case .file = item.entry.kind, item.entry.mode & 0o111 != 0 {
                name += "*"
            }
            if options.has("i") { name = "\(Self.number(of: item.path)) " + name }
            write((options.has("l") ? description(of: item.entry, options) : "") + name)
            if options.has("l"), case .link(let target) = item.entry.kind { write(" -> " + target) }
            write("\n")
        }
    }

    private func description(of entry: FileTree.Entry, _ options: ProgramOptions) -> String {
        let user = options.has("n") ? nil : files.name(ofUser: entry.user)
        let group = options.has("n") ? nil : files.name(ofGroup: entry.group)
        var size = "\(entry.size)"
        if options.has("h") { size = Self.human(entry.size) }
        if case .device(let major, let minor) = entry.kind { size = "\(major), \(minor)" }
        let time = entry.modified.brief(at: now)
        return "\(FileMode.shown(entry)) \(Self.padded(entry.isDirectory ? 2 : 1, 4)) "
            + "\(Self.filled(user ?? "\(entry.user)", 8)) \(Self.filled(group ?? "\(entry.group)", 8)) "
            + "\(Self.padded(size, 9)) \(time) "
    }

    static func human(_ size: Int) -> String {
        var (size, unit) = (Double(size), 0)
        while size >= 1_024, unit < 4 { (size, unit) = (size / 1_024, unit + 1) }
        if unit == 0 { return "\(Int(size))" }
        return fixed(size, digits: 1) + ["", "K", "M", "G", "T"][unit]
    }

    // MARK: - stat, find, du

    /// Returns a stable inode number for a path.
    ///
    /// ``FNV`` has 64 bits, and would change the numbers in stored clusters.
    private static func number(of path: String) -> UInt32 {
        path.utf8.reduce(2_166_136_261) { ($0 ^ UInt32($1)) &* 16_777_619 } & 0xFF_FFFF
    }

    private mutating func stat(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions(
            "stat",
            arguments,
            flags: "Ltf",
            valued: "c",
            longNames: ["format": "c"]
        )
        for name in options.rest {
            let path = absolute(name)
            guard let entry = files.entry(at: path, followingLinks: options.has("L")) else {
                complain("stat: can't stat '\(name)': No such file or directory")
                continue
            }
            let format =
                options.values["c"] ?? """
                      File: %N
                      Size: %-10s\tBlocks: %-10b IO Block: 4096   %F
                    Device: 2fh/47d\tInode: %-10i  Links: %h
                    Access: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)
                    Access: %x
                    Modify: %y
                    Change: %z
                    """
            write(Self.expand(format) { field(of: entry, name, path, $0) } + "\n")
        }
    }

    /// Expands fields such as `%-10s` in a format string.
    private static func expand(_ format: String, _ field: (Character) -> String) -> String {
        var text = ""
        var rest = format[...]
        while let character = rest.popFirst() {
            guard character == "%" else {
                text.append(character)
                continue
            }
            let width = rest.prefix { "-0123456789".contains($0) }
            rest = rest.dropFirst(width.count)
            guard let letter = rest.popFirst() else { break }
            let value = field(letter)
            let size = Int(min((Int(width) ?? 0).magnitude, 256))
            let fill = String(
                repeating: width.hasPrefix("0") ? "0" : " ",
                count: max(0, size - value.count)
            )
            text += width.hasPrefix("-") ? value + fill : fill + value
        }
        return text
    }

    private func field(
        of entry: FileTree.Entry,
        _ name: String,
        _ path: String,
        _ letter: Character
    ) -> String {
        let time = entry.modified.formatted("%Y-%m-%d %H:%M:%S.%N +0000")
        switch letter {
        case "n": return name
        case "N":
            if case .link(let target) = entry.kind { return "'\(name)' -> '\(target)'" }
            return name
        case "s": return "\(entry.size)"
        case "b": return "\((entry.size + 511) / 512)"
        case "F":
            switch entry.kind {
            case .directory: return "directory"
            case .link: return "symbolic link"
            case .device: return "character special file"
            case .file, .secret: return entry.size == 0 ? "regular empty file" : "regular file"
            }
        case "a": return String(entry.mode, radix: 8)
        case "A": return FileMode.shown(entry)
        case "u": return "\(entry.user)"
        case "g": return "\(entry.group)"
        case "U": return files.name(ofUser: entry.user) ?? "UNKNOWN"
        case "G": return files.name(ofGroup: entry.group) ?? "UNKNOWN"
        case "i": return "\(Self.number(of: path))"
        case "h": return "1"
        case "X", "Y", "Z": return "\(entry.modified.seconds)"
        case "x", "y", "z": return time
        default: return "?"
        }
    }

    private mutating func du(_ arguments: [String]) throws(ShellError) {
        let options = try ProgramOptions("du", arguments, flags: "shakcmxL", valued: "d")
        for name in options.rest.isEmpty ? ["."] : options.rest {
            let path = absolute(name)
            guard files.entry(at: path) != nil else {
                complain("du", name, .notFound)
                continue
            }
            var lines: [(Int, String)] = []
            _ = measure(path, name, &lines, isTop: true, options)
            for (size, name) in lines {
                write("\(options.has("h") ? Self.human(size * 1_024) : "\(size)")\t\(name)\n")
            }
        }
    }

    private func measure(
        _ path: String,
        _ name: String,
        _ lines: inout [(Int, String)],
        isTop: Bool,
        _ options: ProgramOptions
    ) -> Int {
        guard let entry = files.entry(at: path, followingLinks: false) else { return 0 }
        var size = (entry.size + 4_095) / 4_096 * 4
        if entry.isDirectory {
            for inner in files.names(in: path) {
                size += measure(
                    path + "/" + inner,
                    name + "/" + inner,
                    &lines,
                    isTop: false,
                    options
                )
            }
        }
        if isTop || (!options.has("s") && (entry.isDirectory || options.has("a"))) {
            lines.append((size, name))
        }
        return size
    }

    private struct Search {
        var kind: String?
        var names: [(ShellPattern, isWhole: Bool)] = []
        var depth = (least: 0, most: Int.max)
        var isEmpty = false
        var deletes = false
        var end = "\n"
        var newer: WallTime?
    }

    private mutating func find(_ arguments: [String]) throws(ShellError) {
        let locations = arguments.prefix { !$0.hasPrefix("-") && $0 != "!" && $0 != "(" }
        var rest = arguments.dropFirst(locations.count)
        var search = Search()
        while let word = rest.popFirst() {
            switch word {
            case "-print": continue
            case "-print0": search.end = "\0"
            case "-delete": search.deletes = true
            case "-empty": search.isEmpty = true
            case "-xdev", "-mount", "-follow": continue
            default:
                guard let value = rest.popFirst() else {
                    throw ShellError(message: "find: unrecognized: \(word)")
                }
                switch word {
                case "-type": search.kind = value
                case "-maxdepth": search.depth.most = Int(value) ?? 0
                case "-mindepth": search.depth.least = Int(value) ?? 0
                case "-newer": search.newer = files.entry(at: absolute(value))?.modified
                case "-name", "-iname", "-path":
                    var pattern = ShellPattern()
                    pattern.append(word == "-iname" ? value.lowercased() : value, isQuoted: false)
                    search.names.append((pattern, word == "-path"))
                default: throw ShellError(message: "find: unrecognized: \(word)")
                }
            }
        }
        for name in locations.isEmpty ? ["."] : Array(locations) {
            guard files.entry(at: absolute(name)) != nil else {
                complain("find", name, .notFound)
                continue
            }
            walk(name, 0, search)
        }
    }

    private mutating func walk(_ name: String, _ depth: Int, _ search: Search) {
        let path = absolute(name)
        guard let entry = files.entry(at: path, followingLinks: false) else { return }
        let inner = entry.isDirectory ? files.names(in: path) : []
        if depth < search.depth.most {
            if !search.deletes { report(name, entry, inner, depth, search) }
            for child in inner {
                walk((name.hasSuffix("/") ? name : name + "/") + child, depth + 1, search)
            }
            if !search.deletes { return }
        }
        report(name, entry, inner, depth, search)
    }

    private mutating func report(
        _ name: String,
        _ entry: FileTree.Entry,
        _ inner: [String],
        _ depth: Int,
        _ search: Search
    ) {
        guard depth >= search.depth.least else { return }
        if let kind = search.kind {
            let own = FileMode.shown(entry).prefix(1)
            guard own == (kind == "f" ? "-" : kind) else { return }
        }
        if search.isEmpty, !(entry.isDirectory ? inner.isEmpty : entry.size == 0) { return }
        if let newer = search.newer, entry.modified <= newer { return }
        let last = ContainerPath.name(of: name)
        let fits = search.names.allSatisfy { pattern, isWhole in
            pattern.matches(isWhole ? name : last)
                || (!isWhole && pattern.matches(last.lowercased()))
        }
        guard fits else { return }
        if search.deletes {
            let (path, now) = (absolute(name), now)
            attempt("find", name) { (files) throws(FileError) in try files.remove(path, at: now) }
        } else {
            write(name + search.end)
        }
    }
}
