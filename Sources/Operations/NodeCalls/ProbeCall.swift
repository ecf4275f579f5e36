/// A request to measure lost requests, which stays active until it is canceled.
package struct ProbeCall: Hashable, Sendable {
    package enum Address: Hashable, Sendable {
        case url(String)
        /// A published port of a cluster that is simulated in this process.
        case simulatedPort(UInt32)
    }

    /// The default number of requests per second, and the allowed range.
    package static let usualRate = 20
    package static let rates = 1...200

    package let address: Address
    package let rate: Int

    package init(_ address: Address, rate: Int = usualRate) {
        self.address = address
        self.rate = rate
    }
}
