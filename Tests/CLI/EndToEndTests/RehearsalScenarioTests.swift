import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests `:rehearse` on a console that is attached to another skep's engine.
    @Suite struct RehearsalScenarioTests {
        @Test func `nothing in a copy reaches the original, even in read-only mode`() throws {
            let home = try Home()
            let directory = home.directory.path
            let served = try Skep.quietCluster(
                ["--listen", "unix://\(directory)/e.sock"],
                in: home
            )
            let relay = try CountingRelay(at: directory + "/r.sock", to: directory + "/e.sock")
            defer { relay.stop() }
            let skep = try Skep.start(
                ["attach", "unix://\(directory)/r.sock", "--read-only"],
                in: home,
                size: .large
            )
            try skep.see("node1")
            try skep.command("rehearse")
            try skep.see("This is a simulated copy of r.sock, taken at")
            try skep.see("COPY from", "copy of r.sock")
            try skep.see("todo_todo-db (", "): node2")
            // The original's own tab polls its engine, so close it before counting.
            try skep.command("tab 1")
            try skep.see("READ-ONLY")
            try skep.command("tab close")
            try skep.seeNo("READ-ONLY")
            try skep.command("speed 50")
            try skep.see("×50")
            let before = relay.requests
            #expect(before.count > 5)

            try skep.command("probe http://127.0.0.1:9")
            try skep.see("a copy cannot probe a URL")
            try skep.type("<esc>")
            try skep.command("wait gallery --probe http://127.0.0.1:9")
            try skep.see("--probe could reach the real swarm")
            try skep.command("set image gallery_accesslog=shop/log:2 --canary 1 --gate 'touch ran'")
            try skep.confirm()
            try skep.see("gates do not run in a copy")
            try skep.command("maintenance node5 -- touch ran")
            try skep.confirm()
            try skep.see("The maintenance is complete")
            try skep.command("fault kill node2")
            try skep.confirm()
            try skep.command("services")
            try skep.see("todo_todo-db", "0/1")

            #expect(relay.requests == before)
            let files = try FileManager.default.subpathsOfDirectory(atPath: directory)
            #expect(files.filter { $0.hasSuffix("ran") || $0.contains("maintenance") } == [])
            try skep.leave(isForced: true)
            try served.leave()
        }
    }
}

extension TerminalSession {
    fileprivate func confirm() throws {
        try see("Cancel")
        try seeNo("calculating")
        try type("<enter>")
        try seeNo("Cancel")
    }
}
