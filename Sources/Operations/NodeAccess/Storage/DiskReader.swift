import Operations
import Basics
import ClusterSession
import EngineClient
import Glibc
import NodeCalls
import SwarmModel

/// Determines the total and free space of the disk that holds an engine's data.
///
/// The Engine API has no field for this. Some storage drivers report it in `docker info`, and the
/// OS reports it for a local engine. Otherwise `df` is run in a container, whose root is on the
/// disk of the images. Its `/etc/hosts` is on the disk of the volumes, which can be another one.
struct DiskReader {
    /// The number of containers to try, because not every image has `df`.
    private static let attempts = 8
    private static let timeout = Duration.seconds(3)

    let engine: EngineConnection
    var measuresVolumes = false
    /// The image whose `df` has worked, which is tried first.
    var image: String?

    /// Remembers the ``image`` for the next measurement.
    mutating func space(runsCommands: Bool) async -> DiskSpace? {
        guard let info = try? await engine.json(EngineRequest(.get, "/info")) else { return nil }
        if let space = DiskSpace(driverStatus: info["DriverStatus"]) ?? local(info) { return space }
        guard runsCommands else { return nil }
        var failures: [String] = []
        for container in await candidates()
        where !Task.isCancelled && failures.count < Self.attempts {
            // On a full disk, an engine lists dead containers as running, so an image gets two tries.
            guard failures.count(where: { $0 == container.image }) < 2 else { continue }
            if let space = await askContainer(container.id) {
                image = container.image
                return space
            }
            failures.append(container.image)
        }
        return nil
    }

    /// Returns the running containers, except those in which a mount hides the engine's `/etc/hosts`.
    private func candidates() async -> [(id: String, image: String)] {
        let running = try? await engine.json(EngineRequest(.get, "/containers/json"))
        let found = (running?.elements ?? []).compactMap {
            summary -> (id: String, image: String)? in
            let targets = (summary["Mounts"]?.elements ?? []).compactMap { $0["Destination"]?.text }
            guard let id = summary["Id"]?.text, summary["State"]?.text == "running",
                !targets.contains("/etc/hosts")
            else { return nil }
            return (id, summary["ImageID"]?.text ?? "")
        }
        return found.filter { $0.image == image } + found.filter { $0.image != image }
    }

    /// Returns the directory with an engine's images, or `nil` if containerd stores them in a
    /// directory of its own.
    ///
    /// - Source: moby: daemon/containerd/service.go (`LayerStoreStatus`).
    static func imageDirectory(in info: JSONValue) -> String? {
        let rows = info["DriverStatus"]?.elements ?? []
        return rows.contains { $0.elements.first?.text == "driver-type" }
            ? nil : info["DockerRootDir"]?.text
    }

    /// Measures the data directory of an engine that runs on this machine.
    private func local(_ info: JSONValue) -> DiskSpace? {
        let directory =
            measuresVolumes ? info["DockerRootDir"]?.text : Self.imageDirectory(in: info)
        guard case .socket = engine.target.address, let directory
        else {
            return nil
        }
        var name = [CChar](repeating: 0, count: 256)
        guard gethostname(&name, name.count - 1) == 0 else { return nil }
        let host = name.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }
        guard info["Name"]?.text == String(decoding: host, as: UTF8.self) else { return nil }
        var disk = statvfs()
        guard statvfs(directory, &disk) == 0 else { return nil }
        return DiskSpace(disk)
    }

    private func askContainer(_ id: String) async -> DiskSpace? {
        var options = ExecOptions(["df", "-Pk", measuresVolumes ? "/etc/hosts" : "/"])
        options.hasTerminal = true
        let terminal: EngineTerminal
        do {
            terminal = try await engine.start(options, in: id)
        } catch {
            return DiskSpace(df: error.message)
        }
        let clock = Task {
            try await Task.sleep(for: Self.timeout)
            await terminal.close()
        }
        var output: [UInt8] = []
        for await piece in terminal.output where output.count < 1 << 16 { output += piece }
        clock.cancel()
        await terminal.close()
        return DiskSpace(df: String(decoding: output, as: UTF8.self))
    }
}

extension DiskSpace {
    /// Returns `nil` for a file system that reports an unlimited size, as some FUSE file systems
    /// do.
    init?(_ disk: statvfs) {
        func bytes(_ blocks: some BinaryInteger) -> Int64? {
            let (bytes, isTooMuch) = UInt64(blocks)
                .multipliedReportingOverflow(by: UInt64(disk.f_frsize))
            return isTooMuch || bytes > UInt64(Self.most) ? nil : Int64(bytes)
        }
        guard let total = bytes(disk.f_blocks), let free = bytes(disk.f_bavail) else { return nil }
        self.init(total: total, free: free)
    }

    /// A limit above any real disk size that keeps the sum over all nodes from overflowing.
    static let most: Int64 = 1 << 55

    /// Parses the storage driver status from `docker info`.
    ///
    /// - Source: moby `daemon/graphdriver/devmapper` and `zfs`: `Status`.
    init?(driverStatus rows: JSONValue?) {
        var facts: [String: String] = [:]
        for row in rows?.elements ?? [] where row.elements.count == 2 {
            facts[row.elements[0].text ?? ""] = row.elements[1].text
        }
        func size(_ name: String) -> Int64? { facts[name].flatMap { Self.bytes($0) } }
        if let total = size("Data Space Total"), let free = size("Data Space Available") {
            self.init(total: total, free: free)
        } else if let free = size("Space Available"), let used = size("Space Used By Parent") {
            self.init(total: free + used, free: free)
        } else {
            return nil
        }
    }

    /// Parses a size in Docker's format, such as `107.4 GB`, or a plain number.
    private static func bytes(_ text: String) -> Int64? {
        let digits = text.prefix { $0.isNumber || $0 == "." }
        let units = ["": 1.0, "b": 1, "kb": 1e3, "mb": 1e6, "gb": 1e9, "tb": 1e12, "pb": 1e15]
        let unit = text.dropFirst(digits.count).filter { $0 != " " }.lowercased()
        guard let number = Double(digits), let factor = units[unit], number * factor <= Double(most)
        else { return nil }
        return Int64(exactly: (number * factor).rounded())
    }

    /// Parses the output of `df -Pk PATH`, counting columns from the end of the line.
    ///
    /// The runtime cannot start `df` if the node's temporary directory is on the full disk too.
    init?(df text: String) {
        if KnownTaskError.isFullDisk(text) {
            self = .exhausted
            return
        }
        let lines = text.split(whereSeparator: \.isNewline).map { $0.split(separator: " ") }
        guard let line = lines.last(where: { $0.count >= 6 && $0.last?.first == "/" }),
            let total = Int64(line[line.count - 5]), let free = Int64(line[line.count - 3]),
            total > 0, free >= 0, total <= Self.most >> 10, free <= total
        else { return nil }
        self.init(total: total << 10, free: free << 10)
    }
}
