import FoundationEssentials

import Glibc

extension OpenPorts {
    /// The lowest port that this user can open.
    ///
    /// Lower ports require root.
    ///
    /// - Source: Linux, Documentation/networking/ip-sysctl.rst: `ip_unprivileged_port_start`.
    package static let lowest: UInt32 = {
        if geteuid() == 0 { return 1 }
        let setting = URL(filePath: "/proc/sys/net/ipv4/ip_unprivileged_port_start")
        let text = (try? Data(contentsOf: setting)).map { String(decoding: $0, as: UTF8.self) }
        return text.flatMap { UInt32($0.prefix { $0.isNumber }) } ?? 1_024
    }()
}
