import Basics
import Operations
import SwarmModel
import SwarmStore
import Testing

struct CredentialMaskTests {
    private var mask = CredentialMask()

    @Test(arguments: [
        ("redis-server --requirepass abc --port 1", "redis-server --requirepass **** --port 1"),
        ("PGPASSWORD='a b' psql --api-key=abc", "PGPASSWORD=**** psql --api-key=****"),
        ("postgres://app:p@ss=w&rd@db:5432/shop", "postgres://app:****@db:5432/shop"),
        ("Server=db;Pwd=abc", "Server=db;Pwd=****"),
        (
            "PASSWORD_FILE=/run/a AUTHOR=me http://web:80/",
            "PASSWORD_FILE=/run/a AUTHOR=me http://web:80/"
        ),
    ])
    mutating func `masks a command line`(text: String, masked: String) {
        #expect(mask.text(text) == masked)
    }

    @Test mutating func `a line that is cut anywhere shows no part of a password`() {
        let line = "~ service web: environment URL: amqp://app:QQQQQQ@mq/a → amqp://app:ZZZZZZ@mq/a"
        for length in 1..<line.count {
            for stored in [line.prefix(length) + "…", CredentialMask.shortened(line, to: length)] {
                #expect(!mask.change(stored).contains { "QZ".contains($0) }, "\(stored)")
            }
        }
    }

    @Test mutating func `masks a line of the history`() {
        let line =
            "~ service a: environment DB_PASS: – → b; c; image: a:1 → a:2 (replaces all tasks)"
        #expect(
            mask.change(line)
                == "~ service a: environment DB_PASS: – → ****; image: a:1 → a:2 (replaces all tasks)"
        )
    }

    @Test func `masks every copy in a cluster, and keeps its releases apart`() throws {
        var cluster = try TestCluster()
        var stores = StoreMask()
        var masked = cluster.store
        for (password, steps) in [("hidden1", nil), ("hidden2", nil), ("hidden3", "1")] {
            try cluster.deploy(
                """
                web: {image: plain, environment: {TOKEN: \(password), MODE: shown}, \
                deploy: {replicas: 2, labels: {basicauth.users: \(password)}}}
                """,
                steps: steps
            )
            masked = stores.apply(to: cluster.store)
        }
        let text = String(
            decoding: try BinaryCoder.encode(masked) + masked.configs.flatMap(\.spec.data),
            as: UTF8.self
        )
        #expect(!text.contains("hidden") && text.contains("MODE=shown"))
        let service = try #require(masked.service(named: "s_web"))
        #expect(ReleaseHistory(of: service, in: masked, now: cluster.now).releases.count == 3)
    }
}
