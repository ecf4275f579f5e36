import Glibc

/// The network addresses of the local machine.
package enum OwnAddresses {
    package static func contain(_ address: String) -> Bool {
        var first: UnsafeMutablePointer<ifaddrs>?
        guard getifaddrs(&first) == 0 else { return false }
        defer { freeifaddrs(first) }
        var next = first
        while let entry = next {
            if entry.pointee.ifa_addr.flatMap(text) == address { return true }
            next = entry.pointee.ifa_next
        }
        return false
    }

    private static func text(_ address: UnsafeMutablePointer<sockaddr>) -> String? {
        let length: Int
        switch Int32(address.pointee.sa_family) {
        case AF_INET: length = MemoryLayout<sockaddr_in>.size
        case AF_INET6: length = MemoryLayout<sockaddr_in6>.size
        default: return nil
        }
        var name = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        let end = socklen_t(name.count)
        guard getnameinfo(address, socklen_t(length), &name, end, nil, 0, NI_NUMERICHOST) == 0
        else {
            return nil
        }
        return String(
            decoding: name.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) },
            as: UTF8.self
        )
    }
}
