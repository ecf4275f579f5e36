import Basics
import PureCalls
import Testing

struct PureCallsTests {
    @Test func `the checksums have their standard values`() {
        #expect(CRC32.of(Array("1234".utf8), Array("56789".utf8)) == 0xCBF4_3926)
        #expect(CRC32.of(Array("123456789".utf8), []) == 0xCBF4_3926)
        #expect(FNV.hash("foobar".utf8) == 0x8594_4171_F739_67E8)
    }

    @Test(arguments: ["::", "::1", "::102:304", "2001:db8::1:0:0:1", "1:0:2:3:4:5:6:7"])
    func `prints an IPv6 address as Go does`(text: String) {
        #expect(AddressText.v6(text).map(AddressText.text(v6:)) == text)
    }

    @Test(arguments: ["10.0.0.01", "10.0.1", "10.0.0.1\0x", " 10.0.0.1"])
    func `rejects a malformed IPv4 address`(text: String) {
        #expect(AddressText.v4(text) == nil)
    }

    @Test func `only a star pattern matches across slashes`() {
        #expect(Glob.matches("web:1", "w?b:*") && !Glob.matches("shop/web", "*"))
        #expect(Glob.matches("a/b [c]?\\", stars: "*[c]?\\") && !Glob.matches("ab", stars: "?*"))
    }
}
