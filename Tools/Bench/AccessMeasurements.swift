import CPseudoTerminal
import Foundation
import TerminalKit

/// Measures the load that a console puts on a real engine when it accesses containers.
extension Measurement {
    static let access: [Measurement] = [
        Measurement(
            "reach",
            runs: 1,
            needsProgram: true,
            lack: { RawEngine.lackForContainers },
            body: accessFigures
        )
    ]

    private static let tasks = Extent.few(50)

    private static func accessFigures(_ subject: BenchSubject) throws -> [Figure] {
        let engine = try RawEngine.docker()
        try engine.importImage("bench:1")
        try engine.connect().send("POST", "/services/create", spec)
        let fixture = try ProgramFixture(subject)
        let (session, _) = try fixture.start(["attach", engine.address])
        session.resize(columns: 200, rows: 60)
        try session.see("tasks \(tasks)/\(tasks) running", within: .seconds(300))
        try session.type(":tasks<enter>g")
        try session.see("┌─ replicas")
        try session.see(" row 1 of ")
        // The engine's containerd shims are never fully idle, so alternate between measuring with
        // and without the usage columns.
        var plain: [Double] = []
        var measured: [Double] = []
        for _ in 0..<Extent.runs(3) {
            plain.append(engineShare(engine, session))
            try session.type("U")
            try session.see("CPU", "MEM")
            measured.append(engineShare(engine, session))
            try session.type("U")
            try session.seeNo("MEM")
        }
        var shells: [Double] = []
        for _ in 0..<Extent.few(20) {
            let pressed = cpt_now()
            try session.type("s")
            try session.wait(for: "a prompt", settling: false) { screen in
                screen.lines.contains { $0.hasPrefix("/ #") }
            }
            shells.append(Double(cpt_now() - pressed) / 1e6)
            try session.type("exit<enter>")
            try session.see("┌─ replicas")
        }
        try fixture.leave()
        return [
            Figure("reach-50-engine-cpu", plain.median, "%"),
            Figure("reach-50-usage-engine-cpu", measured.median, "%"),
            Figure("reach-shell-p50", shells.median, "ms"),
            Figure("reach-shell-p95", shells.percentile(0.95), "ms"),
        ]
    }

    private static var spec: String {
        #"{"Name":"many","TaskTemplate":{"ContainerSpec":{"Image":"bench:1","Command":"#
            + #"["/bin/sleep","86400"]},"Networks":[{"Target":"host"}]},"#
            + #""Mode":{"Replicated":{"Replicas":\#(tasks)}}}"#
    }

    /// Returns the CPU usage of the engine and its helper processes, in percent of one core.
    private static func engineShare(_ engine: RawEngine, _ session: TerminalSession) -> Double {
        session.watch(for: Extent.time(.seconds(10)))
        let cpu = engine.wholeCPU
        let began = cpt_now()
        session.watch(for: Extent.time(.seconds(30)))
        return (engine.wholeCPU - cpu) / (Double(cpt_now() - began) / 1e9) * 100
    }
}
