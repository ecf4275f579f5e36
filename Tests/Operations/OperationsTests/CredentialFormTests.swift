import Basics
import Operations
import SwarmModel
import Testing

/// Tests the credentials that have an innocent name.
struct CredentialFormTests {
    private static let letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

    private var mask = CredentialMask()

    /// The prefixes are joined here, so that secret scanners do not report this file.
    @Test(arguments: ["sk_live_", "ghp_", "github_pat_", "glpat-", "xoxb-", "AKIA", "SWMKEY-1-"])
    mutating func `hides a token by its prefix`(prefix: String) {
        let token = prefix + "abcdefghijkl"
        #expect(mask.value(token, named: "BUILD_ID") == "****")
        #expect(mask.text("sent \(token) to a") == "sent **** to a")
        #expect(mask.text("GET https://a/b/\(token)?c") == "GET https://a/b/****?c")
    }

    @Test(arguments: [(letters, 32), (letters + "+/", 44), (letters + "-_", 43)])
    mutating func `hides almost every random string`(alphabet: String, length: Int) {
        var random = SeededGenerator(seed: 1)
        let shown = (0..<1_000).count { _ in
            let value = String(
                (0..<length).compactMap { _ in alphabet.randomElement(using: &random) }
            )
            return mask.value(value, named: "A") != "****"
                || mask.text("a \(value)").contains(value)
        }
        #expect(shown <= 15)
    }

    @Test(arguments: [
        ("SIGNING", "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08", "****"),
        ("MAIL", "key-3ax6xnjp29jd6fds4gc373sgvjxteol0", "****"),
        ("ADMIN", "k8#Lm2$pQ9!xR4@wZ7&nB3", "****"),
        ("TLS", "-----BEGIN PRIVATE KEY-----\nabc\n-----END PRIVATE KEY-----", "****"),
        (
            "CHAT", "https://chat.invalid/hooks/x7Kq2Zr9Lm4Tb8Wn3Hc6Vd1P",
            "https://chat.invalid/hooks/****"
        ),
    ])
    mutating func `hides a generated value`(name: String, value: String, masked: String) {
        #expect(mask.value(value, named: name) == masked)
    }

    @Test(arguments: [
        ("MEMORY", "128MB"), ("NODE", "x7kq2zr9lm4tb8wn3hc6vd1pa"),
        ("TENANT", "3F2504E0-4F89-11D3-9A0C-0305E82C3301"),
        ("APP", "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"),
        ("SOURCE", "a94a8fe5ccb19ba61c4c0873d391e987982fbbd3"),
        ("CONFIG_HASH", "098f6bcd4621d373cade4e832627b4f6"),
        ("PRICE_ID", "price_1MoBy5LkdIwHu7ixZhnattbh"), ("", "request_id=x7Kq2Zr9Lm4Tb8Wn3Hc6Vd1P"),
        ("JAVA_OPTS", "-XX:+UseG1GC -XX:MaxRAMPercentage=75 -XX:+HeapDumpOnOutOfMemoryError"),
        ("CLASS", "org.springframework.aop.framework.AbstractSingletonProxyFactoryBean"),
        ("CIPHER", "ECDHE-RSA-AES128-GCM-SHA256"), ("FORMAT", "yyyy-MM-dd'T'HH:mm:ss.SSSZ"),
        ("DATA", "/mnt/NAS/Media2/TVShows/4K"), ("NPM", "npm_config_loglevel"),
    ])
    mutating func `keeps an ordinary value`(name: String, value: String) {
        #expect(mask.value(value, named: name) == value)
    }

    @Test mutating func `hides a private key inside a text`() {
        let key = "-----BEGIN RSA PRIVATE KEY-----\nabc\n-----END RSA PRIVATE KEY-----"
        #expect(
            mask.text("got \(key) for a")
                == "got -----BEGIN RSA PRIVATE KEY-----****-----END RSA PRIVATE KEY----- for a"
        )
    }

    @Test func `a difference hides a password that another field repeats`() {
        var spec = ServiceSpec(name: "web")
        let old = spec
        spec.task.container.environment = ["DB_PASSWORD=opensesame7", "PASSWORD=postgres"]
        spec.task.container.args = ["login", "postgres/opensesame7"]
        let shown = SpecDifference.between(old, spec).map(\.summary).joined(separator: "\n")
        #expect(shown.contains("postgres/****") && !shown.contains("opensesame"))
    }

    @Test(arguments: [
        ("echo QQ | docker secret create a -", "echo **** | docker secret create a -"),
        ("ls && printf %s 'QQ | QQ' >a", "ls && printf **** >a"), ("echo \"QQ", "echo ****"),
        ("docker secret create a - <<<QQ", "docker secret create a - <<<****"),
        ("scale http-echo 3", "scale http-echo 3"),
    ])
    func `hides the input of a typed line`(line: String, masked: String) {
        #expect(CredentialMask.withoutInput(line) == masked)
    }
}
