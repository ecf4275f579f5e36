import Basics
import SuiteKit
import SwarmStore
import SwarmModel
import Testing

@testable import Hosting

/// Checks that rejected commands have no effect.
@Suite(.optIn(.system)) struct RefusedCommandTests {
    @Test(arguments: UInt64(1)...6)
    func `a cluster is identical with and without its rejected commands`(seed: UInt64)
        async throws
    {
        var random = SeededGenerator(seed: seed)
        let (one, other) = (HostKit(), HostKit())
        let (tried, spared) = (try await one.openSwarm(), try await other.openSwarm())
        for number in 0..<80 {
            for host in [tried, spared] { try await host.createService("s\(number)", replicas: 1) }
            switch Int.random(in: 0..<(seed.isMultiple(of: 2) ? 4 : 40), using: &random) {
            case 0, 1:
                let rejection = await failure { try await tried.createService("s0") }
                #expect(rejection?.contains("name conflicts") == true)
            case 2:
                for kit in [one, other] { kit.clock.advance(by: .milliseconds(70)) }
            default: break
            }
        }
        #expect(await failure { try await tried.createService("s0") } != nil)
        #expect(await tried.store.serviceCount == 80)
        #expect(try await tried.bytes() == spared.bytes())
    }
}
