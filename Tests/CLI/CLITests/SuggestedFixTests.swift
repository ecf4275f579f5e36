import Basics
import ClusterSession
import Forecasting
import Localization
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console
@testable import Reports

/// Provokes problems, runs every alternative fix with docker, and checks that the problem is gone.
struct SuggestedFixTests {
    struct Problem: CustomTestStringConvertible, Sendable {
        let check: String
        var managers = 1
        /// The docker commands that cause the problem.
        var cause = ""
        /// The values that the user chooses for the placeholders in the fix.
        var choices: [String: String] = [:]
        var then: @Sendable (inout TestSwarm) throws -> Void = { _ in }

        var testDescription: String { "\(check), \(managers) managers: \(cause)" }
    }

    private static let create = "docker service create -d --name web"
    private static let small = "docker network create -d overlay --subnet 10.9.0.0/28 small"

    static let problems: [Problem] = [
        Problem(
            check: "even-managers",
            managers: 4
        ),
        Problem(check: "managers-in-one-zone", managers: 3) { swarm in
            for number in 1...6 {
                try swarm.docker("docker node update --label-add zone=\(number / 4) node\(number)")
            }
        },
        Problem(check: "certificates", cause: "docker swarm update --cert-expiry 1h") {
            try $0.power(false, "node2")
            $0.run(.seconds(900))
        },
        Problem(check: "certificates", managers: 3, cause: "docker swarm update --cert-expiry 1h") {
            try $0.power(false, "node2")
            $0.run(.seconds(900))
        },
        Problem(check: "forgotten-nodes", cause: "docker node update --availability drain node2") {
            $0.run(.seconds(90_000))
        },
        Problem(check: "unlimited-memory", choices: ["SIZE": "64g"]) {
            let memory = try $0.node("node2").description.resources.memoryBytes
            try $0.docker("\(create) --reserve-memory \(memory) plain:1.0")
        },
        Problem(
            check: "full-networks",
            cause: "\(small) && \(create) --network small --replicas 14 plain:1.0"
        ),
        Problem(
            check: "crowded-networks",
            cause:
                "\(small) && \(create) --network small --replicas 10 --constraint node.role==manager plain:1.0"
        ),
        Problem(
            check: "restart-window",
            cause:
                "\(create) --restart-delay 5m --restart-window 1m --restart-max-attempts 3 plain:1.0"
        ),
        Problem(
            check: "start-first-without-room",
            cause:
                "\(create) --update-order start-first --replicas 4 --replicas-max-per-node 1 plain:1.0"
        ),
        Problem(
            check: "start-first-without-room",
            cause:
                "\(create) --update-order start-first --mode global -p mode=host,published=80,target=80 plain:1.0"
        ),
        Problem(
            check: "start-first-with-volume",
            cause: "\(create) --update-order start-first --mount src=data,dst=/data plain:1.0"
        ),
        Problem(check: "unpinned-volume", cause: "\(create) --mount src=data,dst=/data plain:1.0"),
        Problem(
            check: "unpinned-volume",
            cause: "\(create) --replicas 2 --mount src=data,dst=/var/lib/mysql plain:1.0"
        ),
        Problem(
            check: "moving-tag",
            cause: "\(create) plain",
            choices: ["plain:VERSION": "plain:1.0"]
        ),
        Problem(
            check: "tasks-passed-over",
            cause:
                "\(create) --constraint node.labels.a==1 plain:1.0 && docker service scale -d web=2"
                + " && docker node update --label-add a=1 node2"
        ),
        Problem(check: "single-replica-stop-first", cause: "\(create) plain:1.0"),
        Problem(
            check: "port-without-health-check",
            cause: "\(create) -p 80:80 plain:1.0",
            choices: ["COMMAND": "true"]
        ),
        Problem(check: "port", cause: "\(create) -p 7946:80 plain:1.0"),
        Problem(check: "marker", cause: "\(create) --label skep.canary=edited plain:1.0"),
        Problem(check: "managers", managers: 2),
        Problem(check: "managers", managers: 3) {
            try $0.power(false, "node3")
        },
        Problem(
            check: "replicas",
            cause: "\(create) --restart-condition none --replicas 4 plain:1.0"
                + " && docker node update --availability drain node2"
        ),
        Problem(check: "node") { try $0.power(false, "node2") },
        Problem(check: "node", managers: 3) { try $0.power(false, "node2") },
        Problem(check: "node", cause: "docker node update --label-add 'a=b c' node2") {
            try $0.rejoin("node2")
        },
        Problem(check: "node", managers: 3) { try $0.rejoin("node2") },
        Problem(
            check: "replicas",
            cause: "\(create) --mode global --constraint node.platform.arch==amd64 plain:1.0"
        ),
    ]

    @Test(arguments: problems)
    func `the fix of a check removes its finding`(problem: Problem) throws {
        var swarm = try TestSwarm(managers: problem.managers)
        if !problem.cause.isEmpty { try swarm.docker(problem.cause) }
        try problem.then(&swarm)
        swarm.run(.seconds(60))
        func finding(in swarm: TestSwarm) -> Finding? {
            FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.first {
                $0.checkName == problem.check
            }
        }
        let commands = try #require(finding(in: swarm)).fixes.compactMap(\.dockerCommand)
            .filter { !$0.text.hasPrefix("skep why") }
        try #require(!commands.isEmpty)
        for alternative in commands.map(\.text) {
            var fixed = swarm
            try fixed.follow(alternative, choosing: problem.choices)
            #expect(finding(in: fixed) == nil, "\(alternative)")
        }
    }

    private static let generatedFlags = [
        ["--replicas 1", "--replicas 2", "--mode global"],
        ["", "--update-order start-first"],
        ["", "-p 80:80", "-p mode=host,published=80,target=80", "--replicas-max-per-node 1"],
        [
            "", "--mount src=data,dst=/data",
            "-l traefik.http.services.web.loadbalancer.server.port=80",
        ],
    ].reduce([""]) { heads, choices in heads.flatMap { head in choices.map { "\(head) \($0)" } } }
        .filter { !($0.contains("global") && $0.contains("max-per-node")) }

    @Test(arguments: [1, 5], generatedFlags)
    func `no fix is undone by another, and the fixed service can be updated`(
        nodes: Int,
        flags: String
    ) throws {
        var swarm = try TestSwarm(workers: nodes - 1)
        try swarm.docker(
            "\(Self.create) --restart-window 1s --restart-max-attempts 3 \(flags) plain"
        )
        swarm.run(.seconds(60))
        let running = swarm.world.store.taskTally.running
        // Two replicas with a host port or a limit per node do not fit on one node.
        guard nodes > 1 || !flags.contains("--replicas 2") || running == 2 else {
            return #expect(running == 1)
        }
        let (checks, choices) = (
            SwarmCheck.services.map(\.kind.name), ["plain:VERSION": "plain:1.0", "COMMAND": "true"]
        )
        var fixed: Set<String> = []
        while let finding = FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.first(
            where: {
                checks.contains($0.checkName) && $0.checkName != "traefik-bypasses-vip"
            })
        {
            try #require(
                fixed.insert(finding.checkName).inserted,
                "\(finding.checkName) is back after \(fixed)"
            )
            try swarm.follow(finding.fixes.compactMap(\.dockerCommand)[0].text, choosing: choices)
            swarm.run(.seconds(300))
        }
        #expect(fixed.isSuperset(of: ["restart-window", "moving-tag"]))
        try swarm.docker("docker service update -d --image plain:2.0 web")
        swarm.run(.seconds(600))
        let images = swarm.world.store.allTasks.filter(\.isServing).map { $0.image.prefix(9) }
        #expect(images == Array(repeating: "plain:2.0", count: running))
    }

    @Test(arguments: [
        "--label skep.overlap=forbid plain:1.0",
        "--replicas-max-per-node 1 --constraint node.hostname==node1 plain:1.0",
        "--mount type=bind,src=/var/run/docker.sock,dst=/s,ro plain:1.0",
        "registry.example/library/mariadb:11",
    ])
    func `start-first is not suggested where it would do harm`(flags: String) throws {
        var swarm = try TestSwarm(managers: 1)
        try swarm.docker("\(Self.create) \(flags)")
        swarm.run(.seconds(60))
        let checks = FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.map(
            \.checkName
        )
        #expect(!checks.contains("single-replica-stop-first"))
    }

    @Test(arguments: [
        (["node.platform.arch==amd64"], "--constraint-add 'node.platform.arch == x86_64'"),
        (["node.label.db == true"], "--constraint-add 'node.labels.db == true'"),
        (["nodes.labels.db==true"], "--constraint-add 'node.labels.db == true'"),
        (["node.db==true"], "--constraint-add 'node.labels.db == true'"),
        (["node.labels.DB==true"], "--constraint-add 'node.labels.db == true'"),
        (["engine.labels.db==true"], "--constraint-add 'node.labels.db == true'"),
        (["node.label.gpu==true"], "--label-add gpu=true NODE && docker service update"),
        (["node.role==master"], "--constraint-add 'node.role == manager'"),
        (["role==worker"], "--constraint-add 'node.role == worker'"),
        (["node.name==node3"], "--constraint-add 'node.hostname == node3'"),
        (["node.hostname==ndoe3"], "--constraint-add 'node.hostname == node3'"),
        (["node.hostname==node7"], "remove the constraint"),
        (["node.platform.os==windows"], "remove the constraint"),
        (["engine.labels.gpu==true"], "remove the constraint"),
        (["node.ip==10.0.0.300"], "remove the constraint"),
        (["node.labels.a==1", "node.labels.a==2"], "remove the constraint"),
        (["node.role==manager", "node.hostname==node3"], "remove the constraint"),
        (["node.labels.disk==ssd"], "--label-add disk=ssd NODE"),
        (["node.labels.disk==ssd", "node.role==manager"], "--label-add disk=ssd node1"),
        (["node.labels.db!=true", "node.hostname==node2"], "--label-rm db node2"),
        (["node.hostname==node4"], "--availability active node4"),
    ])
    func `the fix for a constraint lets the task run`(rules: [String], expected: String) throws {
        var swarm = try TestSwarm()
        try swarm.docker("docker node update --label-add db=true node2")
        try swarm.set(.drain, of: "node4")
        try swarm.create("web") { $0.task.placement.constraints = rules }
        let fix = try swarm.placementFix()
        let command = try #require(fix.dockerCommand).text
        #expect("\(fix.title): \(command)".contains(expected))
        #expect(command.contains("--label-") == expected.contains("--label-"))
        #expect(try swarm.why("web", line: fix.title.english).contains(fix.text.english))
        try swarm.follow(command, choosing: ["NODE": "node3"])
        #expect(swarm.world.store.taskTally.running == 1)
    }

    @Test(
        arguments: [
            ("", "traefik.swarm.lbswarm"), ("-l traefik.swarm.network=a", "traefik.swarm.lbswarm"),
            ("-l traefik.docker.network=a", "traefik.docker.lbswarm"),
            ("--endpoint-mode dnsrr", nil), ("-l traefik.docker.LBSwarm=false", nil),
            ("-l traefik.http.services.web.loadBalancer.sticky.cookie=true", nil),
        ] as [(String, String?)]
    )
    func `suggests a Traefik label only if the route keeps working`(flags: String, label: String?)
        throws
    {
        var swarm = try TestSwarm()
        try swarm.docker(
            "\(Self.create) -l traefik.http.services.web.loadbalancer.server.port=80 \(flags) plain:1.0"
        )
        let finding = FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.first {
            $0.checkName == "traefik-bypasses-vip"
        }
        #expect(
            finding?.fixes.text.english.split(separator: " ").last.map(String.init)
                == label.map { $0 + "=true" }
        )
        // The label breaks the route on a kernel without IPVS.
        #expect(finding?.fixes.first?.command == nil)
    }

    @Test(arguments: [
        ("v2.11", "docker"), ("3.2.1", "docker"), ("3.2.2", "swarm"), ("v3.2", "swarm"),
        ("3", "swarm"), ("latest", "swarm"),
    ])
    func `suggests the label that the running Traefik reads`(tag: String, prefix: String) throws {
        var swarm = try TestSwarm()
        try swarm.docker("docker service create -d --name proxy traefik:\(tag)")
        try swarm.docker(
            "\(Self.create) -l traefik.http.services.web.loadbalancer.server.port=80 plain:1.0"
        )
        let finding = FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.first {
            $0.checkName == "traefik-bypasses-vip"
        }
        #expect(
            finding?.fixes.text.english.contains("traefik.\(prefix).lbswarm") == true
        )
    }

    @Test func `shows the values that the nodes have and the plugin that they lack`() throws {
        var swarm = try TestSwarm()
        try swarm.docker("\(Self.create) --constraint node.platform.arch==amd64 plain:1.0")
        #expect(try swarm.why("web", line: "node2").hasSuffix("== amd64, has x86_64"))
        try swarm.docker(
            "docker service create -d --name db --mount src=a,dst=/a,volume-driver=rexray"
                + " --mount src=b,dst=/b,volume-driver=rexray plain:1.0"
        )
        #expect(try swarm.why("db", line: "node2").hasSuffix("needs volume plugin rexray"))
        #expect(try swarm.why("db", line: "install").contains("the plugin rexray on"))
    }

    @Test func `does not recommend a label when the only eligible node is full`() throws {
        var swarm = try TestSwarm()
        try swarm.docker(
            "\(Self.create) --constraint node.role==manager --replicas 2 --replicas-max-per-node 1 plain:1.0"
        )
        #expect(try swarm.why("web", line: "to fix").contains("raise max replicas"))
    }

    @Test(arguments: [
        "docker node update --label-rm db node2", "docker node update --availability drain node2",
        "",
    ])
    func `a fix that lets a database start on another node names that risk`(cause: String) throws {
        var swarm = try TestSwarm()
        try swarm.docker("docker node update --label-add db=true node2")
        try swarm.docker(
            "\(Self.create) --constraint node.labels.db==true --mount src=data,dst=/data plain:1.0"
        )
        if cause.isEmpty { try swarm.power(false, "node2") } else { try swarm.docker(cause) }
        swarm.run(.seconds(60))
        let fixes = try #require(swarm.findings.all.first { $0.kind == .replicas }).fixes
        #expect(fixes[0].risks == [] && fixes[0].text.english.contains("node2"))
        let others = fixes.dropFirst().map(\.text.english)
        #expect(
            others
                == (cause.isEmpty
                    ? ["add a matching node (web can then start with an empty volume)"] : [])
        )
    }

    @Test(arguments: [true, false])
    func `a service returns to its node after the node rejoins`(byLabel: Bool) throws {
        var swarm = try TestSwarm()
        let rule = byLabel ? "node.labels.db==true" : "node.id==\(try swarm.node("node2").id)"
        try swarm.docker("docker node update --label-add db=true node2")
        try swarm.docker("\(Self.create) --constraint \(rule) plain:1.0")
        try swarm.rejoin("node2")
        try swarm.follow(try #require(swarm.placementFix().dockerCommand).text)
        let new = try #require(swarm.world.store.node(atHost: "node2"))
        #expect(swarm.world.store.tally(on: new.id).running == 1)
    }

    @Test func `a longer start period lets a slow task become healthy`() throws {
        var swarm = try TestSwarm()
        try swarm.docker(
            "\(Self.create) --health-cmd 'test -f /ok' --health-interval 2s --health-start-period 60s "
                + "alpine sh -c 'sleep 100; touch /ok; sleep 9999'"
        )
        swarm.run(.seconds(30))
        try swarm.follow(try swarm.why("web", line: "--health-start-period"))
        swarm.run(.seconds(120))
        #expect(swarm.world.store.taskTally.running == 1)
    }
}

extension TestSwarm {
    /// Runs the docker commands in a sentence.
    fileprivate mutating func follow(_ fix: String, choosing choices: [String: String] = [:]) throws
    {
        let commands = fix.matches(of: /docker .*?(?=, | on a |$)/).map { String($0.output) }
        try #require(!commands.isEmpty, "no command in: \(fix)")
        for command in commands {
            let arguments = command.split(separator: " ").map { choices[String($0)] ?? String($0) }
            try docker(arguments.joined(separator: " "))
        }
    }

    fileprivate func placementFix() throws -> Fix {
        let finding = try #require(findings.all.first { $0.kind == .replicas })
        return try #require(finding.fixes.first { $0.command != nil })
    }

    /// Returns the first line of `skep why` that contains some text.
    fileprivate func why(_ name: String, line text: String) throws -> String {
        let question = try WhyQuestion(name, in: snapshot, at: now)
        let page = question.page(
            try world.placement(of: question.question),
            findings: findings.listed.about(question.service),
            width: 1_000
        ).map { $0.pieces.map(\.text.string).joined() }
        return try #require(page.first { $0.contains(text) }, "\(page)")
    }
}
