import Basics
import Glibc

/// Assigns each replica a unique address and unique ports.
///
/// A program may bind to all addresses, so two replicas never get the same port even on different
/// addresses.
struct ReplicaAddressAllocator {
    /// The host ports that replicas can get, which lie below the system's ephemeral port range.
    private static let localPorts: Range<UInt32> = 20_000..<32_000

    private var addresses: Set<String> = []
    private var ports: Set<UInt32> = []

    mutating func note(_ home: ReplicaAssignment) {
        addresses.insert(home.address)
        ports.formUnion(home.ports.map(\.localPort))
    }

    mutating func forget(_ home: ReplicaAssignment) {
        addresses.remove(home.address)
        ports.subtract(home.ports.map(\.localPort))
    }

    /// Assigns an address and ports to a replica.
    ///
    /// The same seed gives the same result if they are free.
    mutating func home(on node: String, ports desired: [UInt32], seed: UInt64)
        throws(ReplicaError)
        -> ReplicaAssignment
    {
        var generator = SeededGenerator(seed: seed)
        var home = ReplicaAssignment(node: node, address: freeAddress(&generator), ports: [])
        for port in desired {
            let local = try freePort(&generator)
            ports.insert(local)
            home.ports.append(.init(port: port, localPort: local))
        }
        addresses.insert(home.address)
        return home
    }

    private func freeAddress(_ generator: inout SeededGenerator) -> String {
        while true {
            let number = generator.next()
            // Skip the lowest addresses, which the system's DNS resolvers often use.
            let parts = [16 + number % 224, number >> 16 & 0xFF, 1 + (number >> 32) % 254]
            let address = "127." + parts.map { "\($0)" }.joined(separator: ".")
            if !addresses.contains(address) { return address }
        }
    }

    private func freePort(_ generator: inout SeededGenerator) throws(ReplicaError) -> UInt32 {
        let count = UInt32(Self.localPorts.count)
        let first = UInt32(generator.next() % UInt64(count))
        for step in 0..<count {
            let port = Self.localPorts.lowerBound + (first + step) % count
            if !ports.contains(port), Self.isFree(port) { return port }
        }
        throw ReplicaError("no free port between 20000 and 31999 on this host")
    }

    /// Returns whether a program could bind the port on all addresses now.
    private static func isFree(_ port: UInt32) -> Bool {
        let socket = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue) | O_CLOEXEC, 0)
        guard socket >= 0 else { return false }
        defer { close(socket) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(truncatingIfNeeded: port).bigEndian
        return withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
    }
}
