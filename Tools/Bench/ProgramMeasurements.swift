import CPseudoTerminal
import TerminalKit

/// Measures the latency and resource usage of the skep binary in a terminal.
extension Measurement {
    static let program: [Measurement] = [
        Measurement("start", runs: 1, needsProgram: true, body: startFigures),
        Measurement("idle-empty", runs: 1, needsProgram: true) { subject in
            let fixture = try ProgramFixture(subject)
            return try idleFigures("idle-empty", fixture.startEmpty(nodes: 5))
        },
        Measurement("idle-demo", runs: 1, needsProgram: true) { subject in
            let fixture = try ProgramFixture(subject)
            return try idleFigures("idle-demo", fixture.startUpdatedDemo())
        },
        Measurement("keys", runs: 1, needsProgram: true) { subject in
            let fixture = try ProgramFixture(subject)
            return try keyFigures("keys", fixture.startUpdatedDemo())
        },
        Measurement("keys-100k", runs: 1, needsProgram: true, body: hugeFigures),
    ]

    /// Measures the time from exec to the first complete frame, for a saved cluster and a new demo.
    private static func startFigures(_ subject: BenchSubject) throws -> [Figure] {
        var ready: [Double] = []
        var fresh: [Double] = []
        var resident: [Double] = []
        for _ in 0..<Extent.runs(10) {
            let fixture = try ProgramFixture(subject)
            fresh.append(try milliseconds(of: fixture, ["demo", "--seed", "7"]))
            try fixture.leave()
            ready.append(try milliseconds(of: fixture, []))
            fixture.session?.settle(quiet: .seconds(1))
            resident.append(
                ProcessUsage.residentMegabytes(of: fixture.session?.terminal.processID ?? 0)
            )
            try fixture.leave()
        }
        return [
            Figure("start-first-frame", ready.median, "ms"),
            Figure("start-new-demo-first-frame", fresh.median, "ms"),
            Figure("start-resident", resident.median, "MB"),
        ]
    }

    private static func milliseconds(
        of fixture: ProgramFixture,
        _ arguments: [String]
    ) throws -> Double {
        let (session, began) = try fixture.start(arguments)
        var seen: Int64 = 0
        try session.wait(for: "the first frame") { screen in
            guard screen.contains("nodes 5/5 ready"), screen.contains("? help") else {
                return false
            }
            seen = cpt_now()
            return true
        }
        return Double(seen - began) / 1e6
    }

    /// Measures thirty seconds without input.
    private static func idleFigures(
        _ name: String,
        _ session: TerminalSession
    ) throws -> [Figure] {
        let process = session.terminal.processID
        session.settle(quiet: .seconds(1), within: Extent.time(.seconds(5)))
        let cpu = ProcessUsage.cpu(of: process)
        let resident = ProcessUsage.residentMegabytes(of: process)
        let began = cpt_now()
        var bytes = 0
        let time = Int64(Extent.time(.seconds(30)) / .nanoseconds(1))
        while cpt_now() - began < time {
            bytes += session.terminal.read(within: .milliseconds(500)).count
        }
        let seconds = Double(cpt_now() - began) / 1e9
        let share = (ProcessUsage.cpu(of: process) - cpu) / seconds * 100
        return [
            Figure("\(name)-cpu", share, "%"),
            Figure("\(name)-output", Double(bytes) / seconds, "B/s"),
            Figure("\(name)-resident", resident, "MB"),
            // Detects leaks that grow with real time.
            Figure("\(name)-grown", ProcessUsage.residentMegabytes(of: process) - resident, "MB"),
        ]
    }
}
