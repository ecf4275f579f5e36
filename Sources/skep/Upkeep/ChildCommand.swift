import Basics
import FoundationEssentials
import Glibc

/// A program that is run for the user, and waited for.
struct ChildCommand: Sendable {
    /// The program and its arguments; found on `$PATH`.
    let words: [String]
    /// Variables beside the program's own.
    var variables: [String: String] = [:]
    /// What it can read; `nil` = what skep itself reads from.
    var input: [UInt8]?
    /// How long it may take; `nil` = as long as it takes.
    var limit: Duration?

    /// Why there was no program to wait for.
    struct Unstarted: Error, CustomStringConvertible {
        let description: String
    }

    private static let pause = Duration.milliseconds(50)
    /// How long one that was asked to end may take.
    private static let patience = 60

    /// Runs it; if the task is canceled, the program is asked to end first.
    ///
    /// - Parameter whileWaiting: called repeatedly until the program ends.
    /// - Returns: its exit code; 128 and the signal's number if a signal ended it.
    /// - Throws: ``Unstarted``; that it took too long.
    func run(whileWaiting: () async -> Void = {}) async throws -> Int32 {
        let process = try start()
        let start = ContinuousClock.now
        var status: Int32 = 0
        while waitpid(process, &status, WNOHANG) == 0 {
            guard (try? await Task.sleep(for: Self.pause)) != nil else {
                await Self.end(process)
                throw CancellationError()
            }
            await whileWaiting()
            if let limit, ContinuousClock.now - start > limit {
                await Self.end(process)
                throw Failure("\(words[0]) has not ended after \(GoDuration.format(limit))")
            }
        }
        let signal = status & 0x7F
        return signal == 0 ? status >> 8 & 0xFF : 128 + signal
    }

    private static func end(_ process: pid_t) async {
        kill(process, SIGTERM)
        // The task that asks is canceled and cannot wait.
        await Task.detached {
            var status: Int32 = 0
            for _ in 0..<patience where waitpid(process, &status, WNOHANG) == 0 {
                try? await Task.sleep(for: pause)
            }
        }.value
    }

    private func start() throws -> pid_t {
        // Where the parent has left it ignored, nobody would learn how a program ends.
        signal(SIGCHLD, SIG_DFL)
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        let file = try input.map { try Self.file(holding: $0) }
        defer { if let file { fclose(file) } }
        if let file { posix_spawn_file_actions_adddup2(&actions, fileno(file), STDIN_FILENO) }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        // skep keeps signals to itself that the program must get.
        var signals = sigset_t()
        sigfillset(&signals)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        var none = sigset_t()
        sigemptyset(&none)
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setflags(
            &attributes,
            Int16(POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK)
        )
        var all = ProcessInfo.processInfo.environment
        // An end of text within a value would cut it short.
        for (name, value) in variables { all[name] = String(value.prefix { $0 != "\0" }) }
        let arguments: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) } + [nil]
        let pairs: [UnsafeMutablePointer<CChar>?] =
            all.sorted { $0.key < $1.key }.map { strdup("\($0.key)=\($0.value)") } + [nil]
        defer { for text in arguments + pairs { free(text) } }
        var process = pid_t()
        let error = posix_spawnp(&process, words[0], &actions, &attributes, arguments, pairs)
        guard error == 0 else {
            let reason = String(cString: strerror(error))
            throw Unstarted(description: "\(words[0]) cannot be started: \(reason)")
        }
        return process
    }

    /// A file without a name, to be read from its beginning.
    private static func file(holding bytes: [UInt8]) throws -> UnsafeMutablePointer<FILE> {
        guard let file = tmpfile(), fwrite(bytes, 1, bytes.count, file) == bytes.count,
            fflush(file) == 0, lseek(fileno(file), 0, SEEK_SET) == 0
        else { throw Failure("cannot write: \(String(cString: strerror(errno)))") }
        return file
    }
}
