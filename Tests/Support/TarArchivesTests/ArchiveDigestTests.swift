import Basics
import ContainerShell
import Testing

@testable import TarArchives

struct ArchiveDigestTests {
    private func archive(_ text: String, name: String = "a", time: Int64 = 0) -> [UInt8] {
        SingleFileArchive.bytes(of: Array(text.utf8), named: name, at: WallTime(nanoseconds: time))
    }

    private func checksum(_ bytes: [UInt8], pieceSize: Int = .max) -> [UInt8]? {
        var digest = ArchiveDigest()
        for start in stride(from: 0, to: bytes.count, by: pieceSize) {
            digest.update(Array(bytes[start...].prefix(pieceSize)))
        }
        return digest.isComplete ? digest.finish() : nil
    }

    @Test func `the checksum depends on names, owners and contents, but not on times or chunks`()
        throws
    {
        let expected = try #require(checksum(archive("data")))
        #expect(checksum(archive("data", time: 5_000_000_000), pieceSize: 7) == expected)
        var otherOwner = archive("data")
        otherOwner[114] = UInt8(ascii: "7")
        for other in [archive("date"), archive("data", name: "b"), otherOwner] {
            #expect(checksum(other) != expected)
        }
    }

    @Test(arguments: [("0004755", "a"), ("0000755", nil)])
    func `finds a hard link whose setuid bit Docker would drop`(mode: String, expected: String?) {
        var link = archive("")
        link.replaceSubrange(100..<107, with: mode.utf8)
        link[156] = UInt8(ascii: "1")
        var digest = ArchiveDigest()
        digest.update(link)
        #expect(digest.setuidLink == expected)
    }

    @Test func `a file of zeros is not mistaken for the end of a truncated archive`() {
        #expect(
            checksum(Array(archive(String(repeating: "\0", count: 2_000)).prefix(2_048))) == nil
        )
    }
}
