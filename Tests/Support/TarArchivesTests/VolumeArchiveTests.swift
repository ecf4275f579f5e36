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
            entry("../a"), entry("/etc/a"), entry("a/../../b"), entry("a", "1", link: "../b"),
            entry("a", "2", link: "/etc") + entry("./a/b"),
            entry("a", "2", link: "/etc") + entry("b", "1", link: "a") + entry("b/c"),
        ]
        for bytes in archives {
            #expect(problem(of: bytes + ArchiveRewriter.endMarker)?.contains("outside") == true)
        }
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
