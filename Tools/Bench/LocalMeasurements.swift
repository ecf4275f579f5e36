import Foundation

/// Measures the startup time of 100 real replicas, and skep's idle CPU usage once they run.
extension Measurement {
    static let local: [Measurement] = [
        Measurement("local-process", runs: 1, needsProgram: true) { subject in
            let (start, idle) = try replicas(subject, on: nil)
            return [
                Figure("local-process-start", start, "s"), Figure("local-process-idle", idle, "%"),
            ]
        },
        Measurement(
            "local-docker",
            runs: 1,
            needsProgram: true,
            lack: { RawEngine.lackForContainers },
            body: containerFigures
        ),
    ]

    private static let replicaCount = Extent.few(100)

    private static func containerFigures(_ subject: BenchSubject) throws -> [Figure] {
        let engine = try RawEngine.docker()
        defer { withExtendedLifetime(engine) {} }
        try engine.importImage("bench:1")
        let (start, idle) = try replicas(subject, on: engine)
        let client = [docker ?? "", "-H", engine.address]
        try RawEngine.run(client + ["network", "create", "loop"])
        let began = nanosecondsNow()
        for _ in 0..<replicaCount {
            try RawEngine.run(
                client + [
                    "run", "-d", "--network=loop", "--stop-signal=KILL", "bench:1", "sleep",
                    "86400",
                ]
            )
        }
        let loop = Double(nanosecondsNow() - began) / 1e9
        return [
            Figure("local-docker-start", start, "s"), Figure("local-docker-run-loop", loop, "s"),
            Figure("local-docker-start-ratio", start / loop, "x"),
            Figure("local-docker-idle", idle, "%"),
        ]
    }

    /// Returns the seconds until all replicas run, and skep's CPU usage afterward in percent of a
    /// core.
    private static func replicas(_ subject: BenchSubject, on engine: RawEngine?) throws -> (
        start: Double, idle: Double
    ) {
        let skep = try RawEngine.local(subject, on: engine)
        let client = try skep.connect()
        let spec =
            #"{"Name":"many","TaskTemplate":{"ContainerSpec":{"Image":"bench:1","Command":"#
            + #"["/bin/sleep","86400"]}},"Mode":{"Replicated":{"Replicas":\#(replicaCount)}}}"#
        let began = nanosecondsNow()
        var seconds: Double { Double(nanosecondsNow() - began) / 1e9 }
        try client.send("POST", "/services/create", spec)
        let all = Array(#""RunningTasks":\#(replicaCount),"#.utf8)
        while try client.send("GET", "/services?status=true").firstRange(of: all) == nil {
            guard seconds < 300 else {
                throw Unmeasurable("timed out waiting for the replicas to run")
            }
            usleep(50_000)
        }
        let start = seconds
        Thread.sleep(forTimeInterval: Extent.time(.seconds(5)) / .seconds(1))
        let (cpu, rest) = (skep.cpu, seconds)
        Thread.sleep(forTimeInterval: Extent.time(.seconds(30)) / .seconds(1))
        return (start, (skep.cpu - cpu) / (seconds - rest) * 100)
    }
}
