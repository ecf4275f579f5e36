import Foundation
import ProgramKit
import Testing

/// Compares skep's verdicts on routes with the responses of real Traefik proxies.
extension LabTests {
    private static let hidden = "--providers.swarm.exposedByDefault=false"
    private static let admin = "--entrypoints.admin.address=:81"
    private static let routeStacks = [
        "one proxy": RouteStack(proxies: [
            .init(name: "edge", networks: ["front"], options: [hidden])
        ]),
        "two proxies": RouteStack(proxies: [
            .init(name: "edge", networks: ["front"], options: [hidden]),
            .init(name: "office", networks: ["office"], options: [admin]),
        ]),
        "two proxies with constraints": RouteStack(proxies: [
            .init(
                name: "edge",
                networks: ["front"],
                options: [
                    "--providers.swarm.network=front",
                    "--providers.swarm.constraints=!Label(`traefik.zone`,`office`)",
                ]
            ),
            .init(
                name: "office",
                networks: ["office"],
                options: [
                    hidden, admin,
                    "--providers.swarm.constraints=LabelRegex(`traefik.zone`, `^off`)",
                ]
            ),
        ]),
    ]

    @Test(
        .enabled(if: Installed.path(of: "traefik") != nil, "SKIPPED: traefik is not installed"),
        arguments: routeStacks.keys.sorted()
    )
    func `the verdicts on routes agree with Traefik, and the fixes work`(name: String) throws {
        let stack = try #require(Self.routeStacks[name])
        try Lab.disposable(nodes: ["m1"]) { lab in
            let swarm = RouteSwarm(lab: lab, stack: stack)
            try swarm.deploy(traefik: try #require(Installed.path(of: "traefik")))
            let all = Set(RouteStack.sites.map(\.name))
            let (always, ever) = try swarm.responses()
            let verdicts = try swarm.verdicts().filter { all.contains($0.key) }

            let calledBroken = Set(verdicts.filter(\.value.isCertain).keys)
            #expect(calledBroken.intersection(ever) == [])
            let broken = all.subtracting(always)
            let unreported = broken.subtracting(verdicts.keys)
            let missed = unreported.filter {
                !lab.skep(["why", "r_" + $0]).output.contains("has logged errors")
            }
            #expect(unreported.count * 10 <= broken.count, "\(unreported)")
            #expect(missed.isDisjoint(with: ["badrule", "badoption"]))

            let commands = verdicts.compactMapValues(\.command)
            for command in commands.values { try lab.shell(command + " --detach") }
            let working = always.subtracting(verdicts.keys)
            #expect(try working.union(commands.keys).subtracting(swarm.responses().always) == [])
            #expect(try Set(swarm.verdicts().keys).isDisjoint(with: commands.keys))
            print(
                """
                \(name): \(all.count) routes, \(always.count) work, \(broken.count) broken; \
                the checks report \(broken.count - unreported.count) (\(calledBroken.count) as errors), \
                the log \(unreported.count - missed.count), missed \(missed.sorted()); \
                warnings about working routes \(always.subtracting(working).sorted()); \
                \(commands.count) commands
                """
            )
        }
    }

    @Test func `the probe finds the routed and published ports that accept no connections`() throws
    {
        let sites = [
            "open": "0.0.0.0:80", "local": "127.0.0.1:80", "other": "0.0.0.0:81",
            "published": "127.0.0.1:80",
        ]
        defer { cleanUp(["gateway"] + sites.keys) }
        try lab.createService(
            "gateway",
            onNetwork: "ports",
            "--env",
            "TRAEFIK_PROVIDERS_SWARM=true"
        )
        for (name, address) in sites {
            let entrance =
                name == "published"
                ? "--publish mode=host,target=80"
                : "-l traefik.http.routers.\(name).rule=a -l traefik.http.services.\(name).loadbalancer.server.port=80"
            try lab.shell(
                """
                docker service create -d --no-resolve-image --name \(name) --network ports \
                --endpoint-mode dnsrr --stop-grace-period 1s \(entrance) lab/web:1 httpd -f -p \(address)
                skep wait \(name)
                """
            )
        }
        let report = try lab.skepOverTLS(
            "network",
            "check",
            "ports",
            "--probe",
            "--image",
            "lab/web:1",
            code: 1
        )
        #expect(report.contains("Probed 4 routed or published ports"), "\(report)")
        #expect(report.contains(/(?s)only at localhost.*\n +local *\n +published/), "\(report)")
        #expect(report.contains(/other: .*\n.*does not listen on port 80/), "\(report)")
        #expect(!report.contains("open"))
    }
}

/// A ``RouteStack`` on a lab of one node.
private struct RouteSwarm {
    /// Traefik picks one of several networks again each time that it reads the swarm.
    private static let samples = 3

    let lab: Lab
    let stack: RouteStack

    func deploy(traefik: String) throws {
        let path = lab.directory + "/routes.json"
        let socket = lab.socket("m1").replacing("unix://", with: "")
        try stack.file(traefik: traefik, socket: socket).write(to: URL(filePath: path))
        try lab.docker("m1", "stack", "deploy", "--resolve-image", "never", "-c", path, "r")
    }

    /// Returns the sites for which a proxy responds with 200, in all samples and in any sample.
    func responses() throws -> (always: Set<String>, ever: Set<String>) {
        try lab.skepOverTLS("wait", "r", "--timeout", "280s")
        let targets = RouteStack.sites.map {
            "\($0.name):\($0.name.hasPrefix("admin") ? 81 : $0.port)"
        }
        let samples = try (0..<Self.samples).map { _ in
            try stack.proxies.reduce(into: Set<String>()) { found, proxy in
                try waitForRefresh(of: proxy.name)
                found.formUnion(try request(targets, through: proxy.name))
            }
        }
        return (
            samples.reduce(samples[0]) { $0.intersection($1) }, samples.reduce([]) { $0.union($1) }
        )
    }

    /// Returns what the checks report about each site.
    func verdicts() throws -> [String: (isCertain: Bool, command: String?)] {
        let output = lab.skep(["status", "--checks", "--format", "json"]).output
        let json = try JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any]
        var verdicts: [String: (isCertain: Bool, command: String?)] = [:]
        for finding in try #require(json?["Findings"] as? [[String: Any]]) {
            guard let check = finding["Check"] as? String, check.hasSuffix("-route") else {
                continue
            }
            for object in try #require(finding["Objects"] as? [[String: Any]]) {
                let name = try #require(object["Name"] as? String).dropFirst("r_".count)
                let command = (object["Command"] as? String).flatMap { $0.isEmpty ? nil : $0 }
                verdicts[String(name)] = (check == "broken-route", command)
            }
        }
        return verdicts
    }

    private func waitForRefresh(of proxy: String) throws {
        let host = UUID().uuidString.lowercased()
        let label = "traefik.http.routers.marker-\(proxy).rule=Host(`\(host)`)"
        try lab.docker("m1", "service", "update", "-d", "--label-add", label, "r_marker-\(proxy)")
        try lab.wait(for: "\(proxy) to read the swarm") {
            try !request([host + ":80"], through: proxy).isEmpty
        }
    }

    /// Sends a request for each `HOST:PORT` to the proxy's loopback address, with one retry.
    private func request(_ targets: [String], through proxy: String) throws -> [String] {
        let script = """
            get() { timeout 4 wget -q -O /dev/null --header "Host: ${1%:*}" http://127.0.0.1:${1#*:}/; }
            for target; do { get $target || get $target && echo ${target%:*}; } 2>/dev/null & done
            wait
            """
        let container = try #require(lab.lines("m1", "ps", "-q", "-f", "name=^r_\(proxy)[.]").first)
        return try lab.run(on: "m1", ["exec", container, "sh", "-c", script, "get"] + targets)
            .split(separator: "\n").map(String.init)
    }
}
