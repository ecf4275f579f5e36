import Basics
import ContainerShell
import Testing

@testable import TarArchives

struct VolumeArchiveTests {
    private func entry(_ name: String, _ type: Unicode.Scalar = "0", link: String? = nil) -> [UInt8]
    {
        let contents = type == "0" ? Array("data".utf8) : []
        let plain = SingleFileArchive.bytes(of: contents, named: "x", at: WallTime(nanoseconds: 0))
        var header = Array(plain.prefix(512))
        header[156] = UInt8(type.value)
        header.replaceSubrange(265..<269, with: "root".utf8)
        var entry = TarEntry(header: header)
        entry.records["path"] = Array(name.utf8)
        entry.records["linkpath"] = link.map { Array($0.utf8) }
        return entry.encoded + TarEntry.padded(contents)
    }

    private func problem(of bytes: [UInt8], pieceSize: Int = 97) -> String? {
        var archive = VolumeArchive()
        do {
            for start in stride(from: 0, to: bytes.count, by: pieceSize) {
                try archive.read(Array(bytes[start...].prefix(pieceSize)))
            }
            try archive.finish()
            return nil
        } catch {
            return error.description
        }
    }

    @Test func `finds a changed byte and a missing end`() throws {
        var archive = VolumeArchive()
        var bytes = entry("./a") + ArchiveRewriter.endMarker
        try archive.read(bytes)
        bytes += archive.checksumBlock
        #expect(problem(of: bytes) == nil)
        #expect(problem(of: Array(bytes.prefix(2_048)))?.contains("incomplete") == true)
        bytes[1_536] ^= 1
        #expect(problem(of: bytes)?.contains("checksum does not match") == true)
    }

    @Test func `refuses the entries that point outside the volume`() {
        let archives = [
            entry("../a"), entry("a/../../b"), entry("a", "1", link: "../b"),
            entry("a", "2", link: "/etc") + entry("./a/b"),
            entry("a", "2", link: "/etc") + entry("b", "1", link: "a") + entry("b/c"),
        ]
        for bytes in archives {
            #expect(problem(of: bytes + ArchiveRewriter.endMarker)?.contains("outside") == true)
        }
    }

    @Test(
        arguments: [
            ("./ ./var/ ./var/db/ ./var/db/a", ""), ("a b/ b/c", ""), ("a/ a/x b/ b/y", ""),
            ("var/db/ var/db/a", "var/db"), ("var/._db var/db/ var/db/a", "var/db"),
            ("volumes/shop_db/_data/ volumes/shop_db/_data/a", "volumes/shop_db/_data"),
            ("/backup/ /backup/app/ /backup/app/a", "backup/app"),
            ("/backup/ /backup/web/ /backup/db/ /backup/db/a", "backup/db"),
            ("/backup/ /backup/a/ /backup/b/", nil), ("pgdata/ pgdata/a", nil),
            ("var/db/ var/db/a conf/", nil), ("/etc/a", nil), ("/a", nil),
            ("./ ./_data/ ./_data/a", "_data"),
            ("shop_db/ shop_db/_data/ shop_db/_data/a", "shop_db/_data"),
            ("./ ./metadata.db ./db/_data/a ./shop_db/_data/a", "shop_db/_data"),
            ("/var/lib/docker/volumes/shop_db/_data/a", "var/lib/docker/volumes/shop_db/_data"),
            ("other/ other/_data/ other/_data/a", nil), ("./ ./_data/menu.yml ./index.html", ""),
        ] as [(String, String?)]
    )
    func `finds the volume's directory, or none if that is unclear`(
        names: String,
        directory: String?
    ) throws {
        var archive = VolumeArchive()
        for name in names.split(separator: " ") {
            try archive.read(entry(String(name), name.hasSuffix("/") ? "5" : "0"))
        }
        #expect(
            archive.layout.directory(ofVolume: ["shop_db", "db"], mountedAt: ["/var/db/"])
                == directory
        )
    }

    @Test func `the size of a volume is known from the headers, and leaves out other volumes`()
        throws
    {
        var archive = VolumeArchive()
        try archive.read(entry("other/_data/a") + entry("other/_data/b"))
        var large = TarEntry(header: Array(entry("x").suffix(1_024).prefix(512)))
        large.records = ["path": Array("db/_data/a".utf8), "size": Array("5000000000".utf8)]
        try archive.read(large.encoded)
        #expect(archive.layout.size(ofVolume: ["db"]) == 5_000_000_000)
        #expect(archive.layout.size(ofVolume: ["other"]) == 8)
    }

    @Test func `a rewrite selects a directory, keeps the old root and drops macOS's attributes`()
        throws
    {
        func entries(_ bytes: [UInt8]) -> [TarEntry] {
            var parser = TarParser()
            return parser.parse(bytes).compactMap {
                if case .entry(let entry) = $0 { entry } else { nil }
            }
        }
        var link = try #require(entries(entry("db/a", "2", link: "b")).first)
        link.records["SCHILY.xattr.com.apple.provenance"] = [1]
        link.records["SCHILY.xattr.user.tag"] = [1]
        var selection = ArchiveRewriter.Selection(directory: "/db/")
        selection.root = entries(entry("./", "5")).first
        selection.root?.records["uid"] = Array("999".utf8)
        var rewriter = ArchiveRewriter(selection, into: "v")
        let found = entries(rewriter.rewrite(entry("web/a") + link.encoded))
        #expect(found.map { String(decoding: $0.name, as: UTF8.self) } == ["v", "v/a"])
        #expect(
            found.map { $0.records.keys.sorted() } == [
                ["path", "uid"], ["SCHILY.xattr.user.tag", "linkpath", "path"],
            ]
        )
    }

    @Test(arguments: [1, 85, 86, 87, 300])
    func `a rewrite moves names and hard links, and drops the names of owners`(length: Int) {
        let name = String(repeating: "n", count: length)
        var rewriter = ArchiveRewriter(into: "v/0")
        let bytes = rewriter.rewrite(
            entry("./", "5") + entry("./" + name) + entry("b", "1", link: name)
        )
        var parser = TarParser()
        var found: [String] = []
        for case .entry(let entry) in parser.parse(bytes) {
            found.append(String(decoding: entry.name + entry.link, as: UTF8.self))
        }
        #expect(found == ["v/0", "v/0/" + name, "v/0/bv/0/" + name])
        #expect(!parser.isDamaged && !bytes.contains("root".utf8))
    }
}
