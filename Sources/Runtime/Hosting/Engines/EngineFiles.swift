import Basics
import FoundationEssentials
import Glibc
import Machines
import POSIX
import SwarmModel

/// Saves and loads the engine state of a cluster's simulated machines.
///
/// Each engine has a directory with one file per container and one file for its other state.
struct EngineFiles: Sendable {
    private static let engineName = "engine"
    private static let aside = ".unread"

    let directory: String

    /// Loads all saved engines.
    ///
    /// An unreadable engine, such as one saved by a later version, is moved aside rather than
    /// overwritten. Loading it is retried as long as its machine has no other engine.
    func load() -> [MachineEngine] {
        takeBack()
        return names.filter { !$0.hasSuffix(Self.aside) }.compactMap { name in
            let location = directory + "/" + name
            guard var engine: MachineEngine = read(location + "/" + Self.engineName) else {
                putAside(location)
                return nil
            }
            engine.reseed(UInt64.random(in: .min ... .max))
            for file in Self.contents(of: location) where ContainerID(file) != nil {
                if let container: StandaloneContainer = read(location + "/" + file) {
                    engine.restore(container)
                }
            }
            return engine
        }
    }

    /// The directories of engines, which the user's own directories can be next to.
    private var names: [String] {
        Self.contents(of: directory).sorted().filter { name in
            (try? SystemFiles.modeAndSize(of: "\(directory)/\(name)/\(Self.engineName)"))?.mode
                == 0o600
        }
    }

    private static func contents(of directory: String) -> [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
    }

    /// Removes the files of all engines, and the directories that are empty afterward.
    func removeAll() {
        for name in names {
            let location = directory + "/" + name
            for file in Self.contents(of: location)
            where file == Self.engineName || ContainerID(file) != nil {
                unlink(location + "/" + file)
            }
            rmdir(location)
        }
        rmdir(directory)
    }

    /// Moves a directory to an unused name, because directories moved aside earlier may still be
    /// needed.
    private func putAside(_ location: String) {
        var target = location + Self.aside
        while FileManager.default.fileExists(atPath: target) { target += Self.aside }
        try? FileManager.default.moveItem(atPath: location, toPath: target)
    }

    private func takeBack() {
        let names = names
        for name in names where name.hasSuffix(Self.aside) {
            let plain = String(name.dropLast(Self.aside.count))
            if names.contains(plain) { continue }
            try? FileManager.default.moveItem(
                atPath: directory + "/" + name,
                toPath: directory + "/" + plain
            )
        }
    }

    private func read<Value: Decodable>(_ path: String) -> Value? {
        guard let size = try? SystemFiles.modeAndSize(of: path).size,
            let bytes = try? SystemFiles.read(path, atMost: size)
        else { return nil }
        return try? BinaryCoder.decode(Value.self, from: bytes)
    }

    /// Rejects a new object that could not be saved, as dockerd does on a full disk.
    func requireSpace() throws(EngineError) {
        // The directory does not exist before the first engine is saved.
        let parent = URL(filePath: directory).deletingLastPathComponent().path
        guard SystemFiles.isDiskFull(parent) else { return }
        throw EngineError(status: 500, message: "\(HostingError.diskFull(path: parent))")
    }

    func save(_ engine: MachineEngine) { write(engine, Self.engineName, of: engine.machine) }

    func save(_ container: StandaloneContainer, of machine: String) {
        write(container, container.id.description, of: machine)
    }

    func delete(_ id: ContainerID, of machine: String) {
        try? FileManager.default.removeItem(atPath: location(of: machine) + "/" + id.description)
    }

    private func write(_ value: some Encodable, _ name: String, of machine: String) {
        let location = location(of: machine)
        guard let bytes = try? BinaryCoder.encode(value),
            (try? SystemFiles.makePrivateDirectory(location)) != nil
        else { return }
        try? AtomicFile(for: location + "/" + name, isOnlyWriter: true).commit(bytes)
    }

    /// Returns a machine's directory.
    ///
    /// The hostname is escaped because it can contain any character.
    private func location(of machine: String) -> String {
        let name = machine.utf8.map { byte in
            let isPlain =
                byte < 0x80
                && (Character(Unicode.Scalar(byte)).isLetter
                    || Character(Unicode.Scalar(byte)).isNumber)
                || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
            return isPlain ? String(Unicode.Scalar(byte)) : "%" + String(byte, radix: 16)
        }
        return directory + "/" + name.joined()
    }
}
