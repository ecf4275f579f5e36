import Foundation
import JourneyKit
import ProgramKit
import SuiteKit
import TerminalKit
import Testing

/// Runs every command on a stack that has passwords and tokens in its current and its earlier specs.
@Suite(.optIn(.system)) struct CredentialTests {
    private static let stack = """
        services:
          web:
            image: plain:1.0
            command: [serve, "--password=hunter${V}flag", "app/hunter${V}same", "ghp_hunter${V}arg"]
            environment:
              DB_PASSWORD: "hunter${V}env"
              DATABASE_URL: "postgres://a:hunter${V}url@db/a"
              APP_SECRET: "hunter${V}same"
              STRIPE_SK: "sk_live_hunter${V}"
              PUSH: "Zx9Qk3LmT7vB2nR8sD4wF6hunter${V}"
              SIGNING: "hunter${V}9f86d081884c7d659a2feaa0c55ad015"
            logging: {driver: json-file, options: {splunk-token: "hunter${V}log"}}
            deploy: {replicas: 2, labels: {api.token: "hunter${V}label", chat: "xoxb-hunter${V}"}, update_config: {monitor: 1s}}
          db:
            image: plain:1.0
            environment: {PASSWORD: "hunter${V}db"}
            volumes: ["data:/data"]
        volumes: {data: {}}
        """
    private static let crashing = """
        services:
          app:
            image: alpine
            command: [sh, -c, 'echo cannot log in with $$DB_PASSWORD; exit 1']
            environment: {DB_PASSWORD: hunter0echo}
          json:
            image: alpine
            command: [sh, -c, 'printf "%s" "$$LINE"; echo; exit 1']
            environment:
              DB_PASSWORD: hunter0&json
              LINE: '{"level":"fatal","msg":"no login with hunter0\\u0026json to pg:\\/\\/a:hunter0@db"}'
          token:
            image: alpine
            command: [sh, -c, 'echo "ERROR $$PAY and glpat-hunter0 were rejected"; exit 1']
            environment: {PAY: "hunter09f86d081884c7d659a2feaa0c55ad015"}
          color:
            image: alpine
            command: [sh, -c, 'printf "ERROR password\\033[2m=\\033[0mhun%s" ter0; echo; exit 1']
        """

    private static let lines = [
        "plan -c s.yml s", "deploy -c s.yml s --dry-run", "deploy -c s.yml s --canary 1",
        "rollout status s",
        "operations list", "operations resume canary/s_web", "rollout promote s --dry-run",
        "operations cancel canary/s_web --dry-run", "rollout abort s --wait", "operations wait",
        "deploy -c s.yml s --atomic", "rollout history s", "rollback s --dry-run",
        "rollout undo s --wait",
        "set env s_web TOKEN=hunter9new --dry-run", "set env s_web DB_PASSWORD=hunter9new --wait",
        "plan -c s.yml s",
        "rollout undo s_web --wait", "rollout history s", "rollout history s_web",
        "set image s_web=plain:2.0 --dry-run",
        "label s_web api.token=hunter9new --dry-run", "label node2 chat=xoxb-hunter9new --dry-run",
        "scale s_web=3 --dry-run", "restart s --dry-run", "rollout restart s --dry-run",
        "rollout pause s_web",
        "rollout resume s_web", "wait s", "restore old.tar --dry-run", "backup -o old.tar",
        "volume backup s_data -o out/data.tar --live",
        "volume restore s_data out/data.tar --dry-run",
        "volume move s_data --to node3 --dry-run", "deploy -c bad.yml bad --wait --timeout 5s",
        "why bad_app", "why s_web", "why bad_json", "why bad_color", "why bad_token",
        "history", "status", "status --checks", "events --since 1h --timeout 1s",
        "watch --after 1s --command 'cat >>out/alerts' 2>&1 & sleep 2; kill -9 $!",
        "nodes", "services", "ps s", "ps bad", "top", "logs s", "access", "network check",
        "what-if --all",
        "drain node2 --safe --dry-run", "activate node2", "promote node2 --dry-run",
        "demote node1 --dry-run",
        "rebalance --dry-run", "maintenance node2 --dry-run -- true", "cleanup --dry-run",
        "prune --dry-run", "retire node2 --dry-run", "run s_web --dry-run -- true",
        "pull plain:1.0", "recover", "upgrade plan --to 29.3.0",
    ]
    /// These write files to deploy, pass on a container's bytes, open the console or read no cluster.
    private static let others = [
        "stack", "exec", "port-forward", "demo", "attach", "local", "record", "replay", "learn",
        "serve",
        "config", "theme", "man", "completion", "help",
    ]

    @Test func `every command is covered`() throws {
        let commands = try CommandDescription.ofSkep().subcommands ?? []
        let paths = commands.filter { !Self.others.contains($0.commandName) }.flatMap { command in
            command.subcommands?.map { "\(command.commandName) \($0.commandName)" } ?? [
                command.commandName
            ]
        }
        #expect(paths.filter { path in !Self.lines.contains { $0.hasPrefix(path) } } == [])
    }

    private func deployed() throws -> Pipeline {
        let home = try Home()
        try home.write(Self.stack, to: "s.yml")
        try home.write(Self.crashing, to: "bad.yml")
        let pipeline = try Pipeline(
            in: home,
            options: ["--state", "cluster", "--nodes", "3", "--managers", "1", "--speed", "20"]
        )
        try pipeline.output(
            of:
                "mkdir out && V=1 skep deploy -c s.yml s --wait && skep backup -o old.tar && V=2 skep deploy -c s.yml s --atomic"
        )
        return pipeline
    }

    @Test(arguments: ["table", "json"])
    func `no command prints a credential unless the user asks for it`(format: String) throws {
        let pipeline = try deployed()
        func run(_ line: String) throws -> String {
            try pipeline.run("V=3 skep \(line) 2>&1").output
        }
        #expect(try run("plan -c s.yml s").contains("DB_PASSWORD: **** → ****"))
        for line in [
            "plan -c s.yml s --format json --show-credentials",
            "plan -c s.yml s --show-credentials",

            "rollback s_web --dry-run --show-credentials",
        ] {
            #expect(try run(line).contains("hunter2env"), "\(line)")
        }
        #expect(try run("rollout history s --show-credentials").contains("hunter2db"))
        #expect(try !run("plan -c s.yml s --format '{{json .}}'").contains("hunter"))
        for line in Self.lines {
            var output = try run(
                line.replacing(#/ -- | 2>|$/#, maxReplacements: 1) { " --format \(format)\($0.0)" }
            )
            if output.contains("Usage:") { output = try run(line) }
            #expect(!output.contains("hunter") && !output.contains("Usage:"), "\(line): \(output)")
        }
        try pipeline.home.write(
            Self.crashing.replacing("hunter0echo", with: "'hunter${'"),
            to: "typo.yml"
        )
        #expect(try run("plan -c typo.yml s").contains("DB_PASSWORD: \"****\""))
        #expect(try run("why bad_app").contains("cannot log in with ****"))
        #expect(try run("why bad_json").contains("no login with **** to pg://a:****@db"))
        #expect(try pipeline.run("grep -rl hunter out state").output == "")
        try pipeline.end()
    }

    @Test func `no recording or export has a credential`() throws {
        let pipeline = try deployed()
        try pipeline.output(
            of: "skep deploy -d -c bad.yml bad && skep label node2 chat=xoxb-hunter0"
        )
        let out = pipeline.home.directory.path + "/out/"
        let address = "unix://\(pipeline.home.directory.path)/engine.sock"
        let skep = try Skep.start(
            ["record", out + "a.skep", "--cast", out + "a.cast", "--", "attach", address],
            in: pipeline.home
        )
        try skep.see("node1")
        for (screen, text) in [
            ("nodes", "node2"), ("services", "s_web"), ("events", "bad_"), ("tasks", "s_web.1"),
        ] {
            try skep.command(screen)
            try skep.see(text)
            try skep.command("export json \(out)\(screen).json")
            try skep.see("saved")
        }
        try skep.command("logs bad_json")
        try skep.see("no login with")
        try skep.command("docker secret ls && echo hunter0typed | docker secret create a -")
        try skep.agree(to: "Create")
        try skep.command("report \(out)report.md")
        try skep.see("report.md")
        try skep.leave()
        try pipeline.output(of: "skep replay out/a.skep --cast out/b.cast && test -s out/report.md")
        #expect(try pipeline.run("grep -ral hunter out").output == "")
        try pipeline.end()
    }
}
