import Basics
import ClusterSession
import SwarmModel
import Testing

@testable import Console

/// Tests objects of a live cluster that cannot be decoded.
@Suite struct OddityTests {
    private func odd(_ number: Int) -> UnreadableObject {
        let reason = "unrecognized update order \u{1B}[2Jsideways"
        return UnreadableObject(
            reference: nil,
            kind: "service",
            name: "odd\(number)",
            reason: reason
        )
    }

    @Test func `reports an unreadable object once with the reason and keeps it in the history`() {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        var snapshot = demo.builder.snapshot
        snapshot.unreadable = [odd(1)]
        driver.send(.snapshot(snapshot))
        #expect(driver.text.contains("cannot read service odd1, so skep ignores it: "))
        snapshot.unreadable = (1...6).map { odd($0) }
        driver.send(.snapshot(snapshot))
        driver.send(.snapshot(snapshot))
        driver.pass(.seconds(60))
        driver.command("messages")
        for number in 1...6 {
            #expect(driver.text.split(separator: "service odd\(number),").count == 2, "\(number)")
        }
        #expect(driver.text.contains("cannot read 2 more"))
        #expect(driver.text.contains("·[2Jsideways"))
    }

    @Test func `shows a warning about the engine only once`() {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        var snapshot = demo.builder.snapshot
        snapshot.caution = "use a newer skep"
        driver.send(.snapshot(snapshot))
        driver.send(.snapshot(snapshot))
        driver.pass(.seconds(60))
        driver.command("messages")
        let belowHeader = driver.text.split(separator: "\n").dropFirst(2)
        #expect(belowHeader.count { $0.contains("use a newer skep") } == 1)
    }
}
