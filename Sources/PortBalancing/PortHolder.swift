import Basics
import FoundationEssentials
import SwarmModel

/// The program that listens on a port of this machine.
package struct PortHolder: Hashable, Sendable, CustomStringConvertible {
    package let name: String
    package let process: Int

    package var description: String { "\(name) (pid \(process))" }

    /// Looks for it as `ss -ltnp` does; other users' programs are seen by root alone.
    ///
    /// - Returns: `nil` where nobody listens, or it cannot be seen who does.
    package static func find(_ port: ListeningPort) -> PortHolder? {
        let table = "/proc/net/\(port.transport)"
        let links = Set(
            [table, table + "6"].flatMap { path in
                sockets(listeningOn: port, in: text(of: path)).map { "socket:[\($0)]" }
            }
        )
        let files = FileManager.default
        guard !links.isEmpty, let entries = try? files.contentsOfDirectory(atPath: "/proc") else {
            return nil
        }
        for process in entries.compactMap({ Int($0) }).sorted() {
            let folder = "/proc/\(process)/fd"
            let open = (try? files.contentsOfDirectory(atPath: folder)) ?? []
            let isHolder = open.contains { name in
                let link = try? files.destinationOfSymbolicLink(atPath: "\(folder)/\(name)")
                return link.map(links.contains) ?? false
            }
            guard isHolder else { continue }
            let name = text(of: "/proc/\(process)/comm").prefix { $0 != "\n" }
            return PortHolder(
                name: SafeText(sanitizing: String(name)).string,
                process: process
            )
        }
        return nil
    }

    /// The numbers of the sockets that listen on a port, from a table of the kernel's.
    ///
    /// - Source: Linux, Documentation/networking/proc_net_tcp.rst: the local address comes second
    ///   with its port in hexadecimal, the state fourth (0A = TCP_LISTEN), the inode tenth. A UDP
    ///   socket that is connected to nobody has 07 there (TCP_CLOSE).
    static func sockets(listeningOn port: ListeningPort, in table: String) -> [String] {
        let state = port.transport == .udp ? "07" : "0A"
        return table.split(separator: "\n").dropFirst().compactMap { line in
            let fields = line.split(separator: " ")
            guard fields.count > 9, fields[3] == state,
                let local = fields[1].split(separator: ":").last,
                UInt32(local, radix: 16) == port.number
            else { return nil }
            return String(fields[9])
        }
    }

    private static func text(of path: String) -> String {
        // Files of the kernel's have no length: their end is found by reading.
        let data = (try? Data(contentsOf: URL(filePath: path))) ?? Data()
        return String(decoding: data, as: UTF8.self)
    }
}
