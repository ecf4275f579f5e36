import ProgramKit
import Testing

extension LabTests {
    @Test(
        .enabled(
            if: Installed.path(of: "docker-registry") != nil,
            "SKIPPED: no docker-registry on this machine"
        )
    )
    func `pre-pulls an image on the node that can run it`() throws {
        let (old, new) = ("localhost:5000/ahead:1", "localhost:5000/ahead:2")
        // The registry uses the node's loopback, where the engine does not require TLS. It exits
        // with the lab.
        let registry = """
            cd \(lab.directory)
            echo '{version: 0.1, storage: {inmemory: {}}, http: {addr: "127.0.0.1:5000"}}' >registry.yml
            setsid docker-registry serve registry.yml </dev/null >/dev/null 2>&1 &
            until busybox wget -qO- http://127.0.0.1:5000/v2/; do sleep 0.1; done
            """
        try lab.script("exec", "w2", "sh", "-c", registry)
        try lab.docker("w2", "tag", "lab/web:1", old)
        try lab.docker("w2", "tag", "lab/web:2", new)
        try lab.docker("w2", "push", new)
        try lab.docker("w2", "rmi", new)
        try create("ahead", "--constraint", "node.hostname==w2", old)
        defer { _ = try? lab.docker("m1", "service", "rm", "ahead") }
        let skep = try Console(to: lab.tcp("m1"), of: lab, environment: lab.environment())
        try skep.see("ahead")
        try skep.agree(to: "pull \(new)", "Pull")
        try skep.see("All nodes have \(new)")
        #expect(lab.lines("w2", "images", "-q", new).count == 1)
        #expect(lab.lines("w1", "images", "-q", new).isEmpty)
        try skep.leave()
    }
}
