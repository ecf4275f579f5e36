import Compose
import Testing

@Suite(.timeLimit(.minutes(1))) struct LimitTests {
    private func services(_ count: Int, _ field: String) -> String {
        "services:\n" + (1...count).map { "  s\($0): {image: a, \(field)}\n" }.joined()
    }

    @Test(arguments: [StackRules.stack, .compose])
    func `limits the ports of all services together`(rules: StackRules) {
        #expect(
            rejection(services(100, "ports: ['1-60000']"), rules: rules)
                == "a.yml:3: more than 100000 ports"
        )
    }

    @Test func `limits the text that aliases expand to`() {
        let anchor = "x-a: &a " + String(repeating: "x", count: 500_000) + "\n"
        #expect(
            rejection(anchor + services(100, "hostname: *a"))
                == "a.yml:18: yaml: more than 8388608 bytes of text after expanding aliases"
        )
    }

    @Test func `limits the length of a key`() {
        #expect(
            rejection("? " + String(repeating: "k", count: 5_000) + "\n: 1")
                == "a.yml:1: yaml: a key is longer than 4096 bytes"
        )
    }

    @Test func `counts a referenced file each time that it is used`() {
        let files = [
            "/project/big": String(
                repeating: "#" + String(repeating: "x", count: 49_998) + "\n",
                count: 20
            )
        ]
        #expect(
            rejection(services(100, "env_file: big"), files: files)
                == "a.yml:10: the env files of all services exceed 8388608 bytes in total"
        )
        let secrets = "secrets:\n" + (1...100).map { "  k\($0): {file: big}\n" }.joined()
        #expect(
            rejection(services(1, "user: u") + secrets, files: files)
                .hasSuffix("the secret and config files exceed 67108864 bytes in total")
        )
    }

    @Test func `rejects many unclosed variables quickly`() {
        let text = services(1, "user: '\(String(repeating: "${A-", count: 50_000))'")
        #expect(rejection(text).contains("invalid interpolation format"))
    }
}
