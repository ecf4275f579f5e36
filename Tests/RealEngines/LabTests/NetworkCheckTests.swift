import Foundation
import Testing

/// Breaks the network between w1 and w2, inside their namespaces.
extension LabTests {
    private func check(_ network: String, code: Int32) throws -> String {
        try lab.skepOverTLS(
            "network",
            "check",
            network,
            "--probe",
            "--image",
            "lab/web:1",
            code: code
        )
    }

    private func withService(
        on network: String,
        endpoint: String = "dnsrr",
        _ test: () throws -> Void
    ) throws {
        defer { cleanUp([network]) }
        try lab.createService(
            network,
            onNetwork: network,
            "--mode",
            "global",
            "--endpoint-mode",
            endpoint
        )
        try test()
    }

    @Test func `network check finds no path problem during a rolling update`() throws {
        try withService(on: "healthy", endpoint: "vip") {
            try lab.docker(
                "m1",
                "service",
                "update",
                "--detach",
                "--no-resolve-image",
                "--update-delay",
                "2s",
                "--image",
                "lab/web:2",
                "healthy"
            )
            // Without IPVS in the kernel, the virtual IPs are really dead.
            let hasIPVS = FileManager.default.fileExists(atPath: "/proc/net/ip_vs")
            let report = try check("healthy", code: hasIPVS ? 0 : 1)
            #expect(
                report.contains(hasIPVS ? "No network problems found" : "Network problems found: 1")
            )
            #expect(report.contains("Virtual IPs accept no connections") != hasIPVS)
        }
    }

    @Test func `network check names a blocked VXLAN port`() throws {
        try withService(on: "vxlan") {
            let rule = "INPUT -s \(lab.address("w1")) -p udp --dport 4789 -j DROP"
            try lab.script("exec", "w2", "sh", "-c", "iptables -I \(rule)")
            defer { _ = try? lab.script("exec", "w2", "sh", "-c", "iptables -D \(rule)") }
            #expect(try check("vxlan", code: 1).contains("UDP 4789 is blocked between w1 and w2"))
        }
    }

    @Test func `network check names a small MTU`() throws {
        try withService(on: "mtu") {
            try lab.script("exec", "w2", "ip", "link", "set", "eth0", "mtu", "1300")
            defer { _ = try? lab.script("exec", "w2", "ip", "link", "set", "eth0", "mtu", "1500") }
            #expect(try check("mtu", code: 1).contains("The MTU is too small between w2 and"))
        }
    }

    @Test func `network check names a blocked gossip port`() throws {
        // Gossip takes a long time to recover, which would disturb the other tests.
        try Lab.disposable { lab in
            for transport in ["tcp", "udp"] {
                for chain in ["INPUT", "OUTPUT"] {
                    let rule = "\(chain) -p \(transport) --dport 7946 -j DROP"
                    try lab.script("exec", "w2", "sh", "-c", "iptables -I \(rule)")
                }
            }
            try lab.createService("web", onNetwork: "gossip", "--mode", "global")
            let report = try lab.skepOverTLS("network", "check", code: 1)
            #expect(report.contains("7946") && report.contains("w2"))
        }
    }
}
