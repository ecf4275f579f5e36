import Foundation
import LocalReplicas
import ProgramKit
import Replicas
import SuiteKit
import SwarmModel
import Testing

@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct OutputTests {
    @Test func `a log is bounded and can be followed across rotations`() async throws {
        let kit = try await RuntimeKit { $0.logLimit = 500_000 }
        // Write a few megabytes, which is more than the log limit.
        let replica = kit.replica("read go < gate; seq 1 400000; exec sleep 900")
        kit.makeGate()
        await kit.start(replica)
        let stream = await kit.runtime.lines(of: replica.task, follow: true, tail: nil)
        kit.openGate()
        var last = 0
        reading: for await batch in stream {
            for line in batch {
                let number = try #require(Int(line.text))
                #expect(number > last)
                last = number
                if number == 400_000 { break reading }
            }
        }
        let directory = "\(kit.scratch.path)/state/replicas/\(replica.task)"
        for name in ["log", "log.1"] {
            let values = try FileManager.default.attributesOfItem(atPath: "\(directory)/\(name)")
            #expect(try #require(values[.size] as? Int) <= 500_000)
        }
        for count in [0, 1, 3, 8_000] {
            var numbers: [Int] = []
            let lines = await kit.runtime.lines(of: replica.task, follow: false, tail: count)
            for await batch in lines { numbers += batch.compactMap { Int($0.text) } }
            #expect(numbers == Array((400_001 - count)..<400_001))
        }
        await kit.runtime.removeEverything()
    }

    @Test func `accepts arbitrary bytes and splits overlong lines`() async throws {
        let kit = try await RuntimeKit()
        let script = #"""
            printf 'a\377\000b\n\n'
            head -c 16383 /dev/zero | tr '\0' x
            printf 'äöü\n'
            """#
        let replica = kit.replica(script)
        await kit.start(replica)
        _ = await kit.reports.end(of: replica.task)
        let lines = await kit.lines(of: replica)
        let long = String(repeating: "x", count: 16_383)
        #expect(lines == ["a\u{FFFD}\0b", "", long, "äöü"])
        await kit.runtime.removeEverything()
    }

    @Test func `a followed log ends when the replica is removed`() async throws {
        let kit = try await RuntimeKit()
        let replica = kit.replica("echo one; exec sleep 900")
        await kit.start(replica)
        let stream = await kit.runtime.lines(of: replica.task, follow: true, tail: nil)
        var lines: [String] = []
        for await batch in stream {
            lines += batch.map(\.text)
            // Remove the replica while its log is being read.
            Task { await kit.runtime.remove(replica.task) }
        }
        #expect(lines == ["one"])
        await kit.runtime.removeEverything()
    }
}
