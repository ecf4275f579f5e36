import Foundation
import ProgramKit
import Testing

/// Follows skep's advice about Traefik, and asks the real Traefik where it sends requests.
extension LabTests {
    /// Starts Traefik in the lab's network, and returns the servers of the route `site`.
    private func traefikServers() throws -> [String] {
        let script = """
            "$1" --api.insecure --global.checkNewVersion=false --providers.swarm.endpoint="$0" \\
                --providers.swarm.exposedByDefault=false >/dev/null 2>&1 &
            trap 'kill $!' EXIT
            until curl -sf 127.0.0.1:8080/api/http/services/site@swarm; do sleep 0.2; done
            """
        let (socket, traefik) = (lab.socket("m1"), try #require(Installed.path(of: "traefik")))
        let json = try lab.script("run", "timeout", "60", "sh", "-c", script, socket, traefik)
        return json.matches(of: #/"url":"http://([\d.]+):80"/#).map { String($0.1) }
    }

    @Test(
        .enabled(if: Installed.path(of: "traefik") != nil, "SKIPPED: traefik is not installed"),
        arguments: ["other", "traefik.docker.network", "traefik.swarm.network"]
    )
    func `the suggested label makes Traefik use the virtual IP`(networkLabel: String) throws {
        let name = networkLabel.replacing(".", with: "-")
        defer { cleanUp([name]) }
        let labels = [
            "traefik.enable=true", "\(networkLabel)=\(name)",
            "traefik.http.services.site.loadbalancer.server.port=80",
        ]
        try lab.docker("m1", "network", "create", "--driver", "overlay", name)
        let options = ["--name", name, "--network", name, "--replicas", "2"]
        _ = try lab.run(
            on: "m1",
            ["service", "create", "--detach", "--no-resolve-image"] + options
                + labels.map { "--label=\($0)" } + ["lab/web:1"]
        )
        try lab.skepOverTLS("wait", name)
        #expect(try traefikServers().count == 2)

        let advice = #/add the label (\S+lbswarm=true)/#
        func checks() -> String { lab.skep(["status", "--checks", "--format", "json"]).output }
        let fix = try #require(checks().firstMatch(of: advice)).1
        _ = try lab.run(
            on: "m1",
            ["service", "update", "--detach", "--label-add", String(fix), name]
        )
        #expect(!checks().contains(advice))

        try lab.skepOverTLS("set", "image", "\(name)=lab/web:2", "--no-resolve-image", "--wait")
        let format = "{{range .Endpoint.VirtualIPs}}{{.Addr}}{{end}}"
        let address = try lab.docker("m1", "service", "inspect", "--format", format, name)
        #expect(try traefikServers() == [String(address.prefix { $0 != "/" })])
    }
}
