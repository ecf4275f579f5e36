import Basics
import Testing

@testable import ContainerShell

@Suite struct FileTests {
    private static let now = WallTime(nanoseconds: 1_800_000_000_000_000_000)

    private static func tree(_ files: [String: String]) -> FileTree {
        var tree = FileTree.none
        for (path, text) in files.sorted(by: { $0.key < $1.key }) {
            try? tree.makeDirectory(ContainerPath.parent(of: path), withParents: true, at: now)
            try? tree.write(Array(text.utf8), to: path, at: now)
        }
        return tree
    }

    @Test(arguments: [
        ("/etc/*.conf", ["/etc/a.conf", "/etc/b.conf"]), ("*.conf", ["a.conf", "b.conf"]),
        ("?.c*f", ["a.conf", "b.conf"]), ("[b-z].conf", ["b.conf"]), ("[!b].conf", ["a.conf"]),
        ("/run/secrets/*", ["/run/secrets/[x]", "/run/secrets/key"]),
        ("/*/a.conf", ["/etc/a.conf"]),
        ("*/", ["app/"]), ("*/c.conf", ["app/c.conf"]), ("/*/*/*.conf", ["/etc/app/c.conf"]),
        (".h*", [".hidden.conf"]), ("*", ["a.conf", "app", "b.conf"]),
        ("**a**", ["a.conf", "app"]),
        ("'*.conf'", ["*.conf"]), (#""*".conf"#, ["*.conf"]), (#"\*.conf"#, ["*.conf"]),
        ("*.none", ["*.none"]), ("/nosuch/*", ["/nosuch/*"]), ("[x", ["[x"]),
        ("/run/secrets/'[x]'", ["/run/secrets/[x]"]), ("a.conf", ["a.conf"]),
        ("*a*a*a*a*a*a*a*a*a*a*a*a*a*z", ["*a*a*a*a*a*a*a*a*a*a*a*a*a*z"]),
        ("*.*f", ["a.conf", "b.conf"]),
        ("$STAR", ["a.conf", "b.conf"]), (#""$STAR""#, ["*.conf"]), ("x$LIST", ["xa", "b"]),
        (#""$LIST""#, ["a  b"]), ("$EMPTY", []), (#""$EMPTY""#, [""]), ("$EMPTY''x", ["x"]),
    ])
    func `API-9 expands a glob to the matching files`(
        _ word: String,
        _ meant: [String]
    ) {
        var kit = ShellKit()
        kit.files = Self.tree([
            "/etc/a.conf": "", "/etc/b.conf": "", "/etc/.hidden.conf": "", "/etc/app/c.conf": "",
            "/run/secrets/key": "", "/run/secrets/[x]": "",
        ])
        kit.setting.directory = "/etc"
        kit.setting.environment = ["LIST=a  b", "EMPTY=", "STAR=*.conf"]
        let result = kit.sh("for i in \(word); do echo \"$i\"; done")
        #expect(result.out == meant.map { $0 + "\n" }.joined())
    }

    // MARK: - Archives

    @Test func `API-9 an archive preserves names, modes, owners, times and links`() throws {
        let long = String(repeating: "long/", count: 30) + "name"
        var tree = Self.tree(["/app/a": "A", "/app/" + long: "far", "/app/é": "x"])
        try tree.link("/app/l", to: "a", at: Self.now)
        try tree.setMode("/app/a", 0o4755)
        try tree.setOwner("/app/a", user: 70, group: 1_000_000)
        var copy = FileTree.none
        try copy.makeDirectory("/there", at: Self.now)
        try copy.extract(tree.archive(of: "/app"), into: "/there")
        #expect(copy.entry(at: "/there/app/a") == tree.entry(at: "/app/a"))
        #expect(copy.entry(at: "/there/app/l", followingLinks: false)?.kind == .link("a"))
        #expect(try copy.read("/there/app/" + long) == Array("far".utf8))
        #expect(copy.names(in: "/there/app") == tree.names(in: "/app"))
        var whole = FileTree.none
        try whole.extract(tree.archive(of: "/"), into: "/")
        #expect(whole.changes(since: tree).isEmpty)
        let one = TarReader(tree.archive(of: "/app/a"))
        var reader = one
        #expect(try reader.next()?.name == "a")
        #expect(try reader.next() == nil)
    }

    @Test func `API-9 archive entries cannot escape the target directory`() throws {
        var writer = TarWriter()
        writer.add(.init(.file([1]), modified: Self.now), "../../etc/passwd")
        writer.add(.init(.file([2]), modified: Self.now), "/root/x")
        var tree = FileTree.none
        try tree.makeDirectory("/in", at: Self.now)
        try tree.extract(writer.finished(), into: "/in")
        #expect(tree.names(in: "/") == ["in"])
        #expect(try tree.read("/in/etc/passwd") == [1])
        #expect(try tree.read("/in/root/x") == [2])
    }

    @Test func `API-9 rejects a corrupt archive with an error message`() throws {
        let good = Self.tree(["/a": String(repeating: "x", count: 2_000)]).archive(of: "/a")
        var tree = FileTree.none
        #expect(throws: FileError.archive("unexpected EOF")) {
            try tree.extract(Array(good.prefix(900)), into: "/")
        }
        var damaged = good
        damaged[3] ^= 1
        #expect(throws: FileError.archive("archive/tar: invalid tar header")) {
            try tree.extract(damaged, into: "/")
        }
        #expect(throws: FileError.notFound) { try tree.extract(good, into: "/nowhere") }
        var random = SeededGenerator(seed: 3)
        for _ in 0..<300 {
            var bytes = good
            for _ in 0..<3 {
                bytes[Int(random.next() % 512)] = UInt8(truncatingIfNeeded: random.next())
            }
            try? tree.extract(bytes, into: "/")
        }
    }

    // MARK: - Changes

    @Test func `API-9 reports changes as docker diff does`() throws {
        let base = FileTree.base(of: "alpine")
        var kit = ShellKit()
        kit.files = base
        #expect(kit.sh("touch /test").code == 0)
        #expect(kit.files.changes(since: base) == [.init(path: "/test", kind: .added)])
        _ = kit.sh("rm /test; echo x >> /etc/hosts; rm -r /media; mkdir -p /srv/a; touch /srv/a/b")
        #expect(
            kit.files.changes(since: base) == [
                .init(path: "/etc/hosts", kind: .modified), .init(path: "/media", kind: .deleted),
                .init(path: "/srv", kind: .modified), .init(path: "/srv/a", kind: .added),
                .init(path: "/srv/a/b", kind: .added),
            ]
        )
        let saved = try BinaryCoder.encode(kit.files)
        #expect(saved.count < 2_000, "only what is different is saved")
        #expect(try BinaryCoder.decode(FileTree.self, from: saved) == kit.files)
    }

    @Test func `API-9 enforces permissions, read-only mounts and disk space`() throws {
        var kit = ShellKit()
        kit.files = .base(of: "alpine:3")
        try kit.files.makeDirectory("/data", at: Self.now)
        kit.files.setMount("/data", isWritable: false)
        #expect(kit.sh("touch /data/x").error == "touch: /data/x: Read-only file system\n")
        #expect(kit.sh("rm -r /data").error.contains("Resource busy"))
        #expect(kit.sh("cat /dev/zero > /big").error.contains("No space left on device"))
        kit.setting.user = "postgres"
        #expect(
            kit.sh("whoami; id -u; touch /tmp/mine; cat /etc/shadow; touch /no; cd /root").out
                == "postgres\n70\n"
        )
        let refused = kit.sh("cat /etc/shadow; touch /no; cd /root; echo > /etc/hosts").error
        #expect(refused.count { $0 == "\n" } == 4)
        #expect(refused.split(separator: "\n").allSatisfy { $0.hasSuffix("Permission denied") })
        kit.setting.user = "1000"
        #expect(kit.run(["id", "-u"]).out == "1000\n")
    }

    @Test func `API-9 runs a script file`() throws {
        var kit = ShellKit()
        _ = kit.sh("printf '#!/bin/sh\necho \"$0 $1\"\n' > /run.sh; chmod +x /run.sh")
        #expect(kit.run(["/run.sh", "now"]) == .init(out: "/run.sh now\n", code: 0))
        #expect(
            kit.sh("sh /run.sh a; . /run.sh; chmod -x /run.sh; /run.sh; echo $?").out
                == "/run.sh a\nsh \n126\n"
        )
    }
}
