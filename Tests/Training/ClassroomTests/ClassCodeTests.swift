import Ciphers
import ProgramKit
import SuiteKit
import Testing

@testable import Classroom

@Suite(.optIn(.classroom)) struct ClassCodeTests {
    private static let code = ClassCode(
        certificate: SHA256.digest(of: [1]),
        secret: SHA256.digest(of: [2])
    )

    @Test func `parses a class code regardless of grouping and case`() throws {
        let text = Self.code.description
        #expect(text.count == 44)
        #expect(ClassCode(text) == Self.code)
        #expect(ClassCode(text.uppercased().replacing("-", with: " ")) == Self.code)
        #expect(Self.code.isTrainers(SHA256.digest(of: [1])))
        #expect(!Self.code.isTrainers(SHA256.digest(of: [2])))
    }

    @Test func `detects a mistyped character offline`() {
        let letters = Array(Self.code.description)
        for index in letters.indices where letters[index] != "-" {
            var changed = letters
            changed[index] = letters[index] == "7" ? "1" : "7"
            #expect(ClassCode(String(changed)) == nil)
            changed.remove(at: index)
            #expect(ClassCode(String(changed)) == nil)
        }
        #expect(ClassCode("") == nil)
    }

    @Test func `a short code survives being read aloud`() {
        #expect(ShortCode("O1IL abcd EFGH-2345")?.description == "0111-abcd-efgh-2345")
        #expect(ShortCode("0111-abcd-efgh-234") == nil)
    }

    @Test func `each class has its own stable code`() throws {
        let (one, other) = (try ScratchDirectory("class"), try ScratchDirectory("class"))
        let first = try ClassKey(in: ClassDirectory(path: one.path)).code
        #expect(try ClassKey(in: ClassDirectory(path: one.path)).code == first)
        #expect(try ClassKey(in: ClassDirectory(path: other.path)).code != first)
    }

    @Test func `gives learners an address at which the trainer's machine is reachable`() {
        let devices = [
            ("lo", "127.0.0.1"), ("docker0", "172.17.0.1"), ("eth0", "fe80::1"),
            ("eth0", "192.168.1.5"), ("eth0", "2001:db8::5"),
        ]
        #expect(ClassInvitation.reachableHost("0.0.0.0", among: devices) == "192.168.1.5")
        #expect(ClassInvitation.reachableHost("::", among: devices) == "2001:db8::5")
        let name = "trainer.example"
        #expect(ClassInvitation.reachableHost(name, among: devices) == name)
        #expect(ClassInvitation.reachableHost("::", among: []) == nil)
    }

    @Test func `reports the path of an invalid key file`() throws {
        let directory = try ScratchDirectory("class")
        let path = directory.path + "/class.pem"
        try "nothing".write(toFile: path)
        #expect(throws: ClassError.uselessKey(path)) {
            try ClassKey(in: ClassDirectory(path: directory.path))
        }
    }
}
