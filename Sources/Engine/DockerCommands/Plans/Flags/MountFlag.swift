import Basics
import SwarmModel

/// A mount as specified on the command line.
struct TypedMount: Hashable, Sendable {
    var mount: Mount
    /// A mount type that the CLI passes through but that the engine rejects for a service.
    var unknownType: String?
}

/// Parses a mount such as `type=volume,source=data,target=/data`.
///
/// - Source: docker/cli `opts/mount.go`.
enum MountFlag {
    private struct Reading {
        var type = "volume"
        var mount = Mount(target: "")
        var given: Set<String> = []
        /// The `bind-recursive` value if it is `writable` or `readonly`, which is validated but not
        /// sent to the swarm.
        var recursion = ""
    }

    /// Parses one mount, resolving a relative source against `directory`.
    static func read(_ text: String, in directory: String) throws(InvalidValue) -> TypedMount {
        var reading = Reading()
        for field in try CommaFields.read(text) {
            let (word, value) = CommaFields.pair(field)
            let key = word.lowercased()
            if let value {
                try take(key, value, field, in: directory, into: &reading)
            } else {
                try turnOn(key, field, in: &reading)
            }
        }
        try check(reading)
        var mount = reading.mount
        let kind = Mount.Kind(rawValue: reading.type)
        mount.kind = kind ?? .volume
        return TypedMount(mount: mount, unknownType: kind == nil ? reading.type : nil)
    }

    private static func turnOn(
        _ key: String,
        _ field: String,
        in reading: inout Reading
    ) throws(InvalidValue) {
        switch key {
        case "readonly", "ro": reading.mount.readOnly = true
        case "volume-nocopy":
            reading.mount.volumeNoCopy = true
            noteVolume(&reading)
        case "bind-nonrecursive":
            reading.mount.bindNonRecursive = true
            reading.given.insert("bind")
        default: throw InvalidValue("invalid field '\(field)' must be a key=value pair")
        }
    }

    private static func take(
        _ key: String,
        _ value: String,
        _ field: String,
        in directory: String,
        into reading: inout Reading
    ) throws(InvalidValue) {
        switch key {
        case "type": reading.type = value.lowercased()
        case "source", "src":
            reading.mount.source = value.hasPrefix(".") ? absolute(value, in: directory) : value
        case "target", "dst", "destination": reading.mount.target = value
        case "readonly", "ro": reading.mount.readOnly = try flag(key, value)
        // The engine does not pass this option to the swarm.
        case "consistency": break
        case let key where key.hasPrefix("bind-"): try takeBind(key, value, field, into: &reading)
        case let key where key.hasPrefix("volume-"):
            try takeVolume(key, value, field, into: &reading)
        case "image-subpath": reading.given.insert("image")
        case "tmpfs-size":
            guard let size = try? ByteSize.parse(value) else {
                throw InvalidValue("invalid value for \(key): \(value)")
            }
            reading.mount.tmpfsSizeBytes = size
            noteMemory(&reading)
        case "tmpfs-mode":
            let number = try? NumberFlag.unsigned(value, radix: 8)
            guard let mode = number.flatMap({ UInt32(exactly: $0) }) else {
                throw InvalidValue("invalid value for \(key): \(value)")
            }
            reading.mount.tmpfsMode = mode
            noteMemory(&reading)
        default: throw InvalidValue("unexpected key '\(key)' in '\(field)'")
        }
    }

    private static func takeBind(
        _ key: String,
        _ value: String,
        _ field: String,
        into reading: inout Reading
    ) throws(InvalidValue) {
        switch (key, value) {
        case ("bind-propagation", _): reading.mount.bindPropagation = value.lowercased()
        case ("bind-nonrecursive", _): reading.mount.bindNonRecursive = try flag(key, value)
        case ("bind-recursive", "enabled"): return
        case ("bind-recursive", "disabled"): reading.mount.bindNonRecursive = true
        case ("bind-recursive", "writable"), ("bind-recursive", "readonly"):
            reading.recursion = value
        case ("bind-recursive", _):
            throw InvalidValue(
                "invalid value for \(key): \(value) (must be \"enabled\", \"disabled\", "
                    + "\"writable\", or \"readonly\")"
            )
        default: throw InvalidValue("unexpected key '\(key)' in '\(field)'")
        }
        reading.given.insert("bind")
    }

    private static func takeVolume(
        _ key: String,
        _ value: String,
        _ field: String,
        into reading: inout Reading
    ) throws(InvalidValue) {
        let (name, inner) = CommaFields.pair(value)
        switch key {
        case "volume-subpath": reading.mount.volumeSubpath = value
        case "volume-nocopy": reading.mount.volumeNoCopy = try flag(key, value)
        case "volume-label":
            if !name.isEmpty { reading.mount.volumeLabels[name] = inner ?? "" }
        case "volume-driver", "volume-opt": break
        default: throw InvalidValue("unexpected key '\(key)' in '\(field)'")
        }
        noteVolume(&reading)
        if key == "volume-driver" { reading.mount.volumeDriver?.name = value }
        if key == "volume-opt", !name.isEmpty {
            reading.mount.volumeDriver?.options[name] = inner ?? ""
        }
    }

    /// Records that a `volume-*` option is set, after which Docker sends `VolumeOptions` with an
    /// empty driver.
    private static func noteVolume(_ reading: inout Reading) {
        reading.given.insert("volume")
        reading.mount.emptyBlocks.shown.insert(.volumeOptions)
        reading.mount.volumeDriver = reading.mount.volumeDriver ?? DriverSpec()
    }

    private static func noteMemory(_ reading: inout Reading) {
        reading.given.insert("tmpfs")
        reading.mount.emptyBlocks.shown.insert(.tmpfsOptions)
    }

    private static func check(_ reading: Reading) throws(InvalidValue) {
        if reading.type.isEmpty { throw InvalidValue("type is required") }
        if reading.mount.target.isEmpty { throw InvalidValue("target is required") }
        for kind in ["volume", "image", "bind", "tmpfs"]
        where reading.given.contains(kind) && reading.type != kind {
            throw InvalidValue("cannot mix '\(kind)-*' options with mount type '\(reading.type)'")
        }
        if reading.recursion.isEmpty { return }
        let option = "option 'bind-recursive=\(reading.recursion)' requires"
        if !reading.mount.readOnly {
            throw InvalidValue("\(option) 'readonly' to be specified in conjunction")
        }
        if reading.recursion == "readonly", reading.mount.bindPropagation != "rprivate" {
            throw InvalidValue(
                "\(option) 'bind-propagation=rprivate' to be specified in conjunction"
            )
        }
    }

    private static func flag(_ key: String, _ value: String) throws(InvalidValue) -> Bool {
        if let isOn = try? FlagValues.toggle(value) { return isOn }
        throw InvalidValue("invalid value for \(key): \(value)")
    }

    private static func absolute(_ path: String, in directory: String) -> String {
        var parts: [Substring] = []
        for part in "\(directory)/\(path)".split(separator: "/") where part != "." {
            if part == ".." { _ = parts.popLast() } else { parts.append(part) }
        }
        return "/" + parts.joined(separator: "/")
    }
}
