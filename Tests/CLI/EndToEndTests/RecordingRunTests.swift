import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests recording files and their errors.
    @Suite struct RecordingRunTests {
        @Test func `rejects a file that is not a recording before opening the screen`() throws {
            let home = try Home()
            let file = try home.write("services: {}\n", to: "web.yml")
            let (text, ending) = try Skep.output(["replay", file], in: home)
            #expect(ending == .exited(1))
            #expect(text.contains("not a skep recording"))
            let missing = try Skep.output(["replay", file + "x"], in: home)
            #expect(missing.ending == .exited(1))
            #expect(missing.text.contains("No such file"))
        }

        @Test func `a console that fails to open leaves no recording`() throws {
            let home = try Home()
            let file = home.directory.appending(path: "a.skep").path
            let (text, ending) = try Skep.output(
                ["record", file, "--", "attach", "unix:///nosuch.sock"],
                in: home
            )
            #expect(ending == .exited(1))
            #expect(text.contains("no engine found"))
            #expect(!FileManager.default.fileExists(atPath: file))
        }

        @Test func `does not record over an existing file`() throws {
            let home = try Home()
            let file = try home.write("mine", to: "a.skep")
            let (text, ending) = try Skep.output(
                ["record", file, "--", "--state", home.state],
                in: home
            )
            #expect(ending == .exited(1))
            #expect(text.contains("File exists"))
            #expect(!home.holdsCluster)
            #expect(try String(contentsOfFile: file, encoding: .utf8) == "mine")
        }

        @Test func `does not write an asciicast over an existing file`() throws {
            let home = try Home()
            let file = try home.write("mine", to: "a.skep")
            let (text, ending) = try Skep.output(["replay", "--cast", file, file], in: home)
            #expect(ending == .exited(1))
            #expect(text.contains("a.skep: File exists"))
            #expect(try String(contentsOfFile: file, encoding: .utf8) == "mine")
        }

        @Test func `a killed console leaves a playable recording`() throws {
            let home = try Home()
            let file = home.directory.appending(path: "a.skep").path
            try Skep.copyQuietCluster(to: home.state)
            let arguments = ["record", file, "--", "--state", home.state]
            let recorded = try Skep.start(arguments, in: home)
            try recorded.see("node1")
            try recorded.command("services")
            try recorded.see("┌─ services")
            try recorded.wait(for: "a recording that holds something") { _ in
                let size = try? FileManager.default.attributesOfItem(atPath: file)[.size]
                return (size as? Int ?? 0) > 2_000
            }
            recorded.terminal.send(signal: SIGKILL)
            _ = try recorded.waitForEnd()
            let replayed = try Skep.start(["replay", file], in: home)
            try replayed.see("REPLAY")
            try replayed.see("truncated: showing the part that was saved")
            try replayed.see("numbers_numbers-api", "6/6")
            try replayed.leave()
            for options in [["--plain"], ["--cast", file + ".cast"]] {
                let (text, ending) = try Skep.output(["replay", file] + options, in: home)
                #expect(ending == .exited(1) && text.contains("truncated"))
            }
        }

        @Test func `records each tab's cluster separately and replays them in tabs`()
            throws
        {
            let home = try Home()
            let file = home.directory.appending(path: "a.skep").path
            let second = home.directory.appending(path: "a-2.skep").path
            try Skep.copyQuietCluster(to: home.state)
            let recorded = try Skep.start(["record", file, "--", "--state", home.state], in: home)
            try recorded.see("node1")
            try recorded.command("attach demo")
            try recorded.see("2 demo")
            try recorded.see("recording this tab's cluster to")
            try recorded.command("services")
            try recorded.see("gallery_iotd")
            try recorded.leave()
            let replayed = try Skep.start(["replay", "--paused", file, second], in: home)
            try replayed.see("2 demo", "REPLAY")
            try replayed.leave()
            let both = try Skep.output(["replay", "--plain", file, second], in: home)
            #expect(both.ending == .exited(64))
            #expect(both.text.contains("one recording at a time"))
        }

        @Test func `attach accepts console options but rejects cluster options`() throws {
            let home = try Home()
            let theme = try Skep.output(
                ["attach", "unix:///nosuch.sock", "--state", home.state],
                in: home
            )
            #expect(theme.ending == .exited(64))
            #expect(theme.text.contains("apply only to simulated and local clusters"))
            let socket = home.directory.appending(path: "e.sock").path
            let served = try Skep.start(
                ["serve", "--listen", "unix://\(socket)", "--state", home.state],
                in: home
            )
            try served.see("Press Ctrl-C to stop.")
            let attached = try Skep.start(["attach", "--read-only", "unix://\(socket)"], in: home)
            try attached.see("SIMULATED (served)")
            try attached.see("READ-ONLY")
            try attached.leave()
            served.send([3])
            _ = try served.waitForEnd()
        }
    }
}
