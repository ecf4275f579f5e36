import Basics
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Procedures
@testable import Console
@testable import Operations
@testable import Reports

struct SpecMismatchTests {
    @Test(
        arguments: [
            (
                "Error: EACCES: permission denied, open '/run/secrets/token'",
                "set the uid or mode of the secret token"
            ),
            (
                #"Error: Unable to open pwfile "/run/secrets/token"."#,
                "set the uid or mode of the secret token"
            ),
            ("Error: open /run/secrets/open: permission denied", nil),
            (
                "Error: open /data/db/lock: permission denied",
                "access to /data/db/lock, which is in the volume files"
            ),
            (
                "Error: open /data/host/a: permission denied",
                "access to /srv/a on node1, which is mounted at /data/host"
            ),
            ("Error: open /database/lock: permission denied", nil),
            ("Error: open /data/a: no such file or directory", nil),
            ("/data/start.sh: line 3: a.pid: Permission denied", nil),
            ("Error: connect ECONNREFUSED 127.0.0.1:5432", "connect to db instead of 127.0.0.1"),
            (
                #"Error: server at "localhost" (::1), port 5432 failed: Connection refused"#,
                "connect to db instead of ::1"
            ),
            ("Error: connect ECONNREFUSED 127.0.0.1:6379", nil),
            ("Error: connect ECONNREFUSED 127.0.0.1:9000", nil),
            ("Error: connect ECONNREFUSED 10.0.0.1:5432", nil),
        ] as [(String, String?)]
    )
    func `status and a wait give a fix only if the error matches the spec`(
        error: String,
        fix: String?
    ) throws {
        var builder = ClusterBuilder()
        var random = SeededGenerator(seed: 1)
        let node = builder.node("node1", role: .manager, leader: true)
        let network = NetworkAttachmentSpec(target: NetworkID(using: &random))
        let secret = SecretID(using: &random)
        _ = builder.service("db") {
            ($0.task.container.image, $0.task.networks) = ("postgres:16", [network])
        }
        _ = builder.service("elsewhere") { $0.task.container.image = "redis:7" }
        let api = builder.service("api") { spec in
            spec.task.networks = [network]
            spec.task.container.user = "1000"
            spec.task.container.secrets = [("token", 0o400), ("open", 0o444)].map { name, mode in
                SecretReference(id: secret, name: name, file: FileTarget(name: name, mode: mode))
            }
            spec.task.container.mounts = [
                Mount(kind: .volume, source: "files", target: "/data"),
                Mount(kind: .bind, source: "/srv/a", target: "/data/host"),
            ]
        }
        let id = builder.task(api, slot: 1, on: node, .failed, ago: .seconds(1), desired: .shutdown)
        builder.change(id) { $0.status.error = "task: non-zero exit (1)" }
        let store = builder.store
        let task = try #require(store.task(id))
        let spec = task.spec.value
        let log = MaskedText.lines([error, "ERROR Aborting"], of: spec)
        let status = TaskErrorAdvice(task, errors: ErrorBurst(log), in: store).fix
        let wait = FailureDetails(
            failure: TaskFailure(task, in: store),
            log: log,
            health: [],
            context: (spec, store)
        )
        #expect(
            fix.map { status?.text.english.contains($0) == true } ?? (status == nil),
            "\(status?.text.english ?? "")"
        )
        #expect(wait.fix(service: "api") == status)
    }
}
