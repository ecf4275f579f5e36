/// The small programs that every simulated container has.
enum ShellProgram: String, CaseIterable, Sendable {
    // Programs that finish immediately.
    case arch, basename, chgrp, chmod, chown, clear, cp, date, dd, df, dirname, du, echo, expr
    case `false`, find, free, groups, hostname, id, ifconfig, ip, ln, ls, mkdir, mktemp, mv, nproc
    case printenv, printf, ps, pwd, readlink, realpath, rm, rmdir, seq, stat, sync, test, touch
    case `true`, tty, uname, uptime, which, whoami
    case bracket = "["
    case doubleBracket = "[["
    // Text filters, which process their input incrementally.
    case base64, cat, cut, egrep, fgrep, grep, head, nl, rev, sed, sort, tac, tail, tee, tr, uniq,
        wc
    case xargs
    // Programs that wait or query the cluster.
    case curl, getent, nc, nslookup, ping, sleep, top, usleep, wget, yes
    // Programs that run other programs.
    case busybox, env, nice, nohup, time, timeout

    static let path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
    private static let shells: Set<String> = ["sh", "ash", "bash", "dash"]
    private static let directories = ["/bin", "/usr/bin", "/sbin", "/usr/sbin", "/usr/local/bin"]

    /// The file names in `/bin`.
    static let files = (allCases.map(\.rawValue) + ["sh", "ash", "kill"]).filter { $0 != "busybox" }

    enum Found: Equatable {
        case program(ShellProgram)
        case shell
        case script(String)
        case denied
        case missing
    }

    /// Resolves a command name as the shell does.
    static func find(
        _ word: String,
        _ files: FileTree,
        directory: String,
        path: String
    ) -> Found {
        if word.isEmpty { return .missing }
        guard word.contains("/") else {
            if shells.contains(word) { return .shell }
            if let program = ShellProgram(rawValue: word) { return .program(program) }
            for entry in path.split(separator: ":") {
                let found = file(entry + "/" + word, files)
                if found != .missing, found != .denied { return found }
            }
            return .missing
        }
        let whole = ContainerPath.absolute(word, from: directory)
        let name = ContainerPath.name(of: whole)
        let isSmall = files.realPath(whole) == "/bin/busybox"
        let isUsual =
            files.entry(at: whole) == nil && directories.contains(ContainerPath.parent(of: whole))
        if isSmall || isUsual {
            return shells.contains(name)
                ? .shell : ShellProgram(rawValue: name).map { .program($0) } ?? .missing
        }
        return file(whole, files)
    }

    private static func file(_ path: String, _ files: FileTree) -> Found {
        guard let entry = files.entry(at: path) else { return .missing }
        guard case .file(let bytes) = entry.kind, files.may(1, entry) else { return .denied }
        guard bytes.starts(with: "#!".utf8) else {
            // The simulator cannot run machine code.
            return bytes.prefix(512).contains(0) ? .missing : .script(path)
        }
        let line = String(decoding: bytes.prefix { $0 != 0x0A }.dropFirst(2), as: UTF8.self)
        let fields = line.split(separator: " ").map { ContainerPath.name(of: String($0)) }
        let interpreter = fields.first == "env" ? fields.dropFirst().first : fields.first
        return shells.contains(interpreter ?? "") ? .script(path) : .missing
    }

    static let help = """
        skep simulates this container, so it cannot run binaries. The shell supports pipes, \
        redirections,
        variables, $(…), if, for, while, case, functions and trap. These commands query the \
        simulated cluster:
          nslookup NAME, ping HOST, wget -qO- URL, curl URL    names, addresses and services
          cat, ls, cp, grep, sed, find, …                       the container's files
          env, hostname, ip, ps, id, date                       the container's environment
          kill 1                                                stop the container's main \
        process

        """
}
