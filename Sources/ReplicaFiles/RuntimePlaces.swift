import CReplicaShim
import Glibc

/// Places that all runtimes of this machine share.
package enum RuntimePlaces {
    /// Tells what is one runtime's from others': the same for the same folder, in every process.
    package static func name(of folder: String) -> String {
        let resolved = realpath(folder, nil)
        defer { free(resolved) }
        let path = resolved.map { String(cString: $0) } ?? folder
        let number = path.utf8.reduce(0xCBF2_9CE4_8422_2325) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01B3
        }
        return "skep-" + String(number, radix: 36).suffix(8)
    }

    /// Where a system keeps files in memory for everybody, and for who is logged in.
    package static var memory: String? {
        let own = getenv("XDG_RUNTIME_DIR").map { String(cString: $0) }
        return ["/dev/shm", own].compactMap { $0 }.first { place in
            creplica_is_memory(place) != 0 && access(place, W_OK) == 0
        }
    }

    /// The folder for a runtime's replicas: a name that anybody could have taken before.
    package static func shared(at place: String, name: String) throws(ReplicaRefusal) -> String {
        let path = "\(place)/\(name)-\(geteuid())"
        if mkdir(path, 0o711) != 0, errno != EEXIST { throw .last(path) }
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR,
            status.st_uid == geteuid()
        else { throw ReplicaRefusal("\(path) belongs to somebody else") }
        // Who a replica runs as must get through to its own.
        chmod(path, 0o711)
        return path
    }
}
