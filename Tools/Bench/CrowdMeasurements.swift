import CPseudoTerminal
import Foundation
import TerminalKit

/// Measures the console while 200 concurrent clients use the API for one minute.
///
/// The clients send requests back to back, except for the deliberately slow readers.
extension Measurement {
    private static let crowd: [(kind: Crowd.Kind, count: Int)] = [
        (.list, 80), (.create, 40), (.followLogs, 40), (.followEvents, 20), (.look, 20),
    ]
    private static let minute = Extent.time(.seconds(60)) / .seconds(1)

    static func crowdFigures(_ subject: BenchSubject) throws -> [Figure] {
        let fixture = try ProgramFixture(subject)
        let path = fixture.directory.path + "/e.sock"
        let session = try fixture.startEmpty(nodes: 5, ["--listen", "unix://" + path])
        let client = try RawClient(path)
        try client.send("POST", "/services/create", Crowd.many)
        try session.type(":tasks<enter>g")
        try session.see("┌─ replicas")
        try session.see(" row 1 of ")
        session.settle(quiet: .seconds(2), within: Extent.time(.seconds(20)))
        let process = session.terminal.processID
        let alone = try keyWaits(Extent.few(50), session)
        let before = ProcessUsage.residentMegabytes(of: process)
        // This writes half a million log lines within ten seconds, which every log follower
        // receives.
        try client.send("POST", "/services/create", Crowd.talk)
        let crowd = Crowd(at: path)
        for (kind, count) in Self.crowd { crowd.add(kind, Extent.few(count)) }
        let cpu = ProcessUsage.cpu(of: process)
        let began = cpt_now()
        var waits: [Double] = []
        var peak = before
        while Double(cpt_now() - began) / 1e9 < minute || !crowd.isServed {
            waits += try keyWaits(Extent.few(10), session)
            peak = max(peak, ProcessUsage.residentMegabytes(of: process))
        }
        let seconds = Double(cpt_now() - began) / 1e9
        let used = (ProcessUsage.cpu(of: process) - cpu) / seconds
        let counts = crowd.disperse()
        session.settle(quiet: .seconds(2), within: Extent.time(.seconds(20)))
        return [
            Figure("crowd-key-alone-p50", alone.median, "ms"),
            Figure("crowd-key-p50", waits.median, "ms"),
            Figure("crowd-key-p95", waits.percentile(0.95), "ms"),
            Figure("crowd-key-p99", waits.percentile(0.99), "ms"),
            Figure("crowd-key-max", waits.max() ?? 0, "ms"),
            Figure("crowd-resident-before", before, "MB"),
            Figure("crowd-resident-peak", peak, "MB"),
            Figure("crowd-resident-after", ProcessUsage.residentMegabytes(of: process), "MB"),
            Figure("crowd-cpu", used * 100, "%"),
        ] + counts.figures(seconds)
    }
}
