import Synchronization
import Basics
import ClusterSession
import FoundationEssentials
import Glibc
import POSIX

/// Remembers that a host has rejected an SSH login, for all of the user's skep processes.
///
/// fail2ban bans an address after five rejected logins in ten minutes (`jail.conf`, `maxretry`).
package struct LoginRecord: Sendable {
    package static let pause = Duration.seconds(600)

    private struct Rejection: Codable {
        let message: String
        let time: WallTime
        let settings: FileStamp
    }

    /// The rejections that the cache could not store, by destination.
    private static let unsaved = Mutex<[String: Rejection]>([:])

    private let name: String
    private let file: URL?
    /// The files in which a user corrects a rejected login.
    private let settings: [String]

    /// Returns `nil` unless the engine is reached over SSH.
    package init?(of target: EngineTarget) {
        guard case .ssh(let destination) = target.address else { return nil }
        self.init(of: destination, environment: target.environment)
    }

    init(of destination: SSHDestination, environment: [String: String]) {
        name = DockerContexts.digest(of: destination.typed)
        file = UserCache.file("logins/\(name).json", in: environment)
        let ssh = environment["HOME"].map { [$0 + "/.ssh/config", $0 + "/.ssh/known_hosts"] } ?? []
        settings = ssh + [ConfigurationFile.path(in: environment)].compactMap(\.self)
    }

    private var stored: Rejection? { UserCache.read(Rejection.self, from: file) }

    /// The error of a recent login, or `nil` if skep may log in.
    func rejection(at now: WallTime = .now) -> String? {
        guard let last = stored ?? Self.unsaved.withLock({ $0[name] }),
            (.zero..<Self.pause).contains(now - last.time), last.settings == FileStamp(of: settings)
        else { return nil }
        let minutes = (Self.pause - (now - last.time)).components.seconds / 60 + 1
        return "\(last.message) (next login in \(min(minutes, 10)) min, or with skep access)"
    }

    /// Stores the message of `ssh` if it is a rejection, and not an outage.
    func note(_ failure: SSHFailure, at now: WallTime = .now) {
        guard failure.problem.isRejection else { return }
        let rejection = Rejection(
            message: failure.message,
            time: now,
            settings: FileStamp(of: settings)
        )
        UserCache.write(rejection, to: file)
        if stored == nil { Self.unsaved.withLock { $0[name] = rejection } }
    }

    /// Allows the next login, because the user has asked for it.
    package func clear() {
        Self.unsaved.withLock { $0[name] = nil }
        if let file { try? FileManager.default.removeItem(at: file) }
    }

    /// Waits until no other connection is logging in, so that simultaneous starts share one rejection.
    ///
    /// - Returns: A descriptor that holds the lock until it is closed, or `nil` without a cache.
    func lock() async -> Int32? {
        guard let file = file?.appendingPathExtension("lock") else { return nil }
        UserCache.makeDirectory(for: file)
        let descriptor = open(file.path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { return nil }
        while flock(descriptor, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK {
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { break }
        }
        return descriptor
    }
}
