package import Basics

/// The small images whose file systems the simulator can generate.
package enum BaseImage: String, Codable, Hashable, Sendable {
    case alpine, busybox
    /// Any other image.
    ///
    /// Such an image gets the same BusyBox programs, but no distribution-specific files.
    case plain
    /// An empty file system, as in a new volume.
    case empty
}

extension FileTree {
    /// Whether the simulator knows every program in the image, so that any other program can be
    /// reported as not found.
    package static func isKnown(_ image: String) -> Bool { base(of: image).base != .plain }

    /// Returns the files of a small image such as alpine or busybox, or a generic set for other
    /// images.
    package static func base(of image: String) -> FileTree {
        let path = image.split(separator: "@")[...].first ?? ""
        let name = path.split(separator: "/").last?.split(separator: ":").first ?? ""
        return base(BaseImage(rawValue: String(name)) ?? .plain)
    }

    static func base(_ image: BaseImage) -> FileTree {
        switch image {
        case .alpine: alpine
        case .busybox: busybox
        case .plain: plain
        case .empty: none
        }
    }

    /// A placeholder for code that has no container files yet.
    package static let none = FileTree(
        root: FileNode(Entry(.directory, modified: made)),
        base: .empty
    )

    private static let alpine = tree(of: .alpine)
    private static let busybox = tree(of: .busybox)
    private static let plain = tree(of: .plain)

    /// The modification time of the images' files.
    package static let made = WallTime(nanoseconds: 1_736_294_400_000_000_000)

    private static let directories = [
        "/bin", "/dev", "/etc", "/home", "/root", "/tmp", "/usr", "/usr/bin", "/usr/sbin", "/var",
        "/var/spool", "/var/spool/mail", "/var/www",
    ]
    private static let moreDirectories = [
        "/etc/apk", "/lib", "/lib/apk", "/media", "/mnt", "/opt", "/proc", "/run", "/sbin", "/srv",
        "/sys", "/usr/lib", "/usr/local", "/usr/local/bin", "/usr/share", "/var/cache", "/var/lib",
        "/var/local", "/var/log", "/var/opt", "/var/tmp",
    ]

    private static func tree(of image: BaseImage) -> FileTree {
        let root = FileNode(Entry(.directory, modified: made))
        var tree = FileTree(root: root, base: image)
        for path in directories + (image == .busybox ? [] : moreDirectories) {
            tree.insert(Entry(.directory, modified: made), path)
        }
        for path in ["/tmp", "/var/tmp"] where tree.entry(at: path) != nil {
            tree.insert(Entry(.directory, mode: 0o1777, modified: made), path)
        }
        tree.insert(Entry(.directory, mode: 0o700, modified: made), "/root")
        let note = "The small programs of simulated containers: no machine code is in here.\n"
        tree.insert(file(note, mode: 0o755), "/bin/busybox")
        for name in ShellProgram.files {
            tree.insert(Entry(.link("/bin/busybox"), modified: made), "/bin/" + name)
        }
        for (path, text) in files(image) { tree.insert(file(text), path) }
        tree.insert(file("root:*::0:::::\n", mode: 0o640), "/etc/shadow")
        for (name, minor) in [("null", UInt8(3)), ("zero", 5), ("full", 7), ("urandom", 9)] {
            tree.insert(Entry(.device(major: 1, minor: minor), modified: made), "/dev/" + name)
        }
        for (name, number) in [("stdin", 0), ("stdout", 1), ("stderr", 2)] {
            tree.insert(Entry(.link("/proc/self/fd/\(number)"), modified: made), "/dev/" + name)
        }
        return tree
    }

    private static func file(_ text: String, mode: UInt16 = 0o644) -> Entry {
        Entry(.file(Array(text.utf8)), mode: mode, modified: made)
    }

    /// Adds an entry while a tree is built.
    ///
    /// This cannot fail because each directory is added before its contents.
    private mutating func insert(_ entry: Entry, _ path: String) { try? put(entry, at: path) }

    private static func files(_ image: BaseImage) -> [(String, String)] {
        var files = [
            ("/etc/passwd", image == .busybox ? fewUsers : users),
            ("/etc/group", image == .busybox ? fewGroups : groups),
            ("/etc/hosts", "127.0.0.1\tlocalhost\n"),
        ]
        switch image {
        case .alpine:
            files += [
                ("/etc/alpine-release", "3.21.2\n"),
                (
                    "/etc/os-release",
                    """
                    NAME="Alpine Linux"
                    ID=alpine
                    VERSION_ID=3.21.2
                    PRETTY_NAME="Alpine Linux v3.21"
                    HOME_URL="https://alpinelinux.org/"

                    """
                ),
                ("/etc/issue", "Welcome to Alpine Linux 3.21\nKernel \\r on an \\m (\\l)\n\n"),
                ("/etc/shells", "/bin/sh\n/bin/ash\n"),
            ]
        case .busybox, .empty: break
        case .plain:
            files.append(("/etc/os-release", "NAME=\"simulated by skep\"\nID=simulated\n"))
        }
        return files
    }

    private static let fewUsers = """
        root:x:0:0:root:/root:/bin/sh
        daemon:x:1:1:daemon:/usr/sbin:/bin/false
        www-data:x:33:33:www-data:/var/www:/bin/false
        operator:x:37:37:Operator:/var:/bin/false
        nobody:x:65534:65534:nobody:/home:/bin/false

        """

    private static let users = """
        root:x:0:0:root:/root:/bin/sh
        bin:x:1:1:bin:/bin:/sbin/nologin
        daemon:x:2:2:daemon:/sbin:/sbin/nologin
        mail:x:8:12:mail:/var/mail:/sbin/nologin
        operator:x:11:0:operator:/root:/sbin/nologin
        postgres:x:70:70::/var/lib/postgresql:/bin/sh
        www-data:x:82:82:Linux User,,,:/home/www-data:/sbin/nologin
        guest:x:405:100:guest:/dev/null:/sbin/nologin
        nobody:x:65534:65534:nobody:/:/sbin/nologin

        """

    private static let fewGroups = """
        root:x:0:
        daemon:x:1:
        www-data:x:33:
        users:x:100:
        nobody:x:65534:

        """

    private static let groups = """
        root:x:0:root
        bin:x:1:root,bin,daemon
        daemon:x:2:root,bin,daemon
        tty:x:5:
        mail:x:12:mail
        postgres:x:70:
        www-data:x:82:
        users:x:100:games
        nobody:x:65534:

        """
}
