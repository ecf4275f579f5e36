import Foundation
import Testing

extension LabTests {
    /// Judges `skep run` and `skep retire` by docker's view and by the files in a volume.
    ///
    /// This suite is nested so that it is serialized, because only one disposable lab can exist.
    struct ShiftTests {
        @Test func `a one-off command has the service's settings, and leaves nothing behind`()
            throws
        {
            try Lab.disposable(nodes: Lab.threeNodes) { lab in
                try lab.shell(
                    """
                    echo hidden | docker secret create token -
                    docker service create -q --no-resolve-image --name web -e COLOR=blue --secret token lab/web:1
                    """
                )
                let script = "echo $COLOR $(cat /run/secrets/token); seq 5000; exit 7"
                let output = try lab.skepOverTLS("run", "web", "--", "sh", "-c", script, code: 7)
                let lines = output.split(separator: "\n")
                #expect(lines.contains("blue hidden"))
                #expect(lines.compactMap { Int($0) } == Array(1...5000))
                #expect(lab.lines("m1", "service", "ls", "--format", "{{.Name}}") == ["web"])

                try lab.skepOverTLS(
                    "run",
                    "web",
                    "--timeout",
                    "8s",
                    "--",
                    "sleep",
                    "999",
                    code: 124
                )
                for node in lab.nodes {
                    #expect(lab.lines(node, "ps", "-qf", "name=web-run") == [])
                }
            }
        }

        @Test func `the attached manager is retired with its data, also after a kill`()
            throws
        {
            try Lab.disposable(nodes: Lab.threeNodes) { lab in
                try lab.shell(
                    """
                    docker node promote w1 w2
                    docker service create -q --no-resolve-image --name db --constraint node.hostname==m1 \
                        --mount source=rows,target=/data --stop-grace-period 1s lab/web:1
                    docker exec $(docker ps -qf name=db) sh -c 'echo kept >/data/row'
                    """
                )
                try lab.killSkep("retire", "m1", "--yes") {
                    lab.lines(
                        "m1",
                        "service",
                        "inspect",
                        "db",
                        "-f",
                        "{{.Spec.Mode.Replicated.Replicas}}"
                    ) == ["0"]
                }
                try lab.skepOverTLS("retire", "m1", "--yes")

                let format = "{{.Hostname}} {{.Status}}"
                #expect(
                    lab.lines("w1", "node", "ls", "--format", format) == ["w1 Ready", "w2 Ready"]
                )
                #expect(lab.lines("m1", "info", "-f", "{{.Swarm.LocalNodeState}}") == ["inactive"])
                let running = [
                    "service", "ps", "db", "-f", "desired-state=running", "--format", "{{.Node}}",
                ]
                for node in ["m1", try #require(lab.lines("w1", running).first)] {
                    let read = [
                        "run", "--rm", "--network=none", "-v", "rows:/data", "lab/web:1", "cat",
                        "/data/row",
                    ]
                    #expect(lab.lines(node, read) == ["kept"], "on \(node)")
                }
            }
        }
    }
}
