import CPseudoTerminal
import Foundation
import TerminalKit

/// Measures the latency from a key press to the resulting frame, as the user sees it.
extension Measurement {
    private static let presses = Extent.few(200)

    /// Presses down and up in the tasks table.
    ///
    /// The row number in the title shows that the frame arrived.
    static func keyFigures(_ name: String, _ session: TerminalSession) throws -> [Figure] {
        try session.type(":tasks<enter>g")
        try session.see("┌─ replicas")
        // During an update, a new task can push the cursor off the first row before it is drawn.
        try session.wait(for: "the cursor in row 1") { screen in
            guard let row = cursorRow(on: screen) else { return false }
            if row != 1 { try? session.type("g") }
            return row == 1
        }
        let process = session.terminal.processID
        let idle = idleRate(of: session)
        session.clearTranscript()
        let cpu = ProcessUsage.cpu(of: process)
        let began = cpt_now()
        let waits = try keyWaits(presses, session)
        let seconds = Double(cpt_now() - began) / 1e9
        let all = ProcessUsage.cpu(of: process) - cpu
        let used = all - idle * seconds
        return [
            Figure("\(name)-p50", waits.median, "ms"),
            Figure("\(name)-p95", waits.percentile(0.95), "ms"),
            Figure("\(name)-p99", waits.percentile(0.99), "ms"),
            Figure("\(name)-cpu-per-key", max(0, used) / Double(presses) * 1e3, "ms"),
            Figure(
                "\(name)-bytes-per-key",
                Double(session.transcript.count) / Double(presses),
                "B"
            ),
            // Percent of one core, including the cluster's own work.
            Figure("\(name)-cpu", all / seconds * 100, "%"),
            Figure("\(name)-cpu-without-keys", idle * 100, "%"),
        ]
    }

    /// Returns the latency of each key press in milliseconds.
    static func keyWaits(_ presses: Int, _ session: TerminalSession) throws -> [Double] {
        try (0..<presses).map { _ in
            let wait = try millisecondsToMove(session)
            session.watch(for: .milliseconds(40))
            return wait
        }
    }

    /// Returns the CPU seconds used per second without input.
    private static func idleRate(of session: TerminalSession) -> Double {
        let process = session.terminal.processID
        let cpu = ProcessUsage.cpu(of: process)
        let began = cpt_now()
        session.watch(for: Extent.time(.seconds(4)))
        return (ProcessUsage.cpu(of: process) - cpu) / (Double(cpt_now() - began) / 1e9)
    }

    /// The cursor's row in the task list, which an update can shift by inserting rows above it.
    private static func cursorRow(on screen: TerminalPicture) -> Int? {
        // A short list ends above the details of its selected row.
        let border = (0..<screen.rows - 1).reversed().lazy.map(screen.text(ofRow:)).first {
            $0.contains("─ row ")
        }
        return border?.firstMatch(of: /row (\d+) of/).flatMap { Int($0.1) }
    }

    private static func millisecondsToMove(_ session: TerminalSession) throws -> Double {
        let before = cursorRow(on: session.picture)
        let pressed = cpt_now()
        try session.type(before == 1 ? "j" : "k")
        var seen: Int64 = 0
        try session.wait(for: "a cursor move", within: .seconds(20), settling: false) { screen in
            guard let row = cursorRow(on: screen), row != before else { return false }
            seen = cpt_now()
            return true
        }
        return Double(seen - pressed) / 1e6
    }

    /// Measures key latency with 1,000 nodes and 100,000 tasks.
    ///
    /// Latency is measured on an idle cluster, and during an update that changes about 1,000
    /// objects per second.
    static func hugeFigures(_ subject: BenchSubject) throws -> [Figure] {
        let fixture = try ProgramFixture(subject)
        let file = fixture.directory.appending(path: "huge.yml")
        try hugeStack.write(to: file, atomically: true, encoding: .utf8)
        let session = try fixture.startEmpty(nodes: Extent.nodes(1_000))
        try session.type(":deploy huge.yml huge -d<enter>")
        try session.see("huge_web")
        try session.type("<enter>")
        try session.see("[ Deploy ]")
        try session.type("<enter>")
        try session.see("tasks \(hugeCount)/\(hugeCount) running", within: .seconds(300))
        let process = session.terminal.processID
        var figures = try keyFigures("keys-100k", session)
        figures.append(
            Figure("keys-100k-resident", ProcessUsage.residentMegabytes(of: process), "MB")
        )
        try session.type("U")
        try session.see("CPU", "MEM")
        session.watch(for: Extent.time(.seconds(10)))
        figures += try keyFigures("keys-100k-usage", session)
        try session.type("U")
        try session.seeNo("MEM")
        try session.type(":image huge_web web:2<enter>")
        try session.see("[ Update ]")
        try session.type("<enter><enter>")
        try session.seeNo("[ Update ]")
        // Adding 1,000 nodes one by one triggers a state save now. Wait for it, because it is not
        // part of the steady state.
        session.watch(for: Extent.time(.seconds(20)))
        figures += try keyFigures("keys-100k-updating", session)
        return figures
    }

    private static let hugeCount = Extent.many(100_000)

    /// A stack with one huge service and a subnet that is large enough for all of its tasks.
    ///
    /// A default network has only 252 addresses.
    private static let hugeStack = """
        version: "3.7"
        services:
          web:
            image: web:1
            deploy:
              replicas: \(hugeCount)
              update_config:
                parallelism: 300
                monitor: 0s
        networks:
          default:
            ipam:
              config:
                - subnet: 10.64.0.0/10

        """
}
