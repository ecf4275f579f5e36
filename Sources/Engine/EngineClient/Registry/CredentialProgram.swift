import FoundationEssentials
import Glibc
import POSIX
import SwarmModel

/// A Docker credential helper, `docker-credential-NAME`.
///
/// It takes a registry name and prints JSON. Its output is never shown or passed on, because even a
/// failing helper may print a password.
///
/// - Source: docker-credential-helpers `client/client.go`: `Get`.
struct CredentialProgram: Sendable {
    static let prefix = "docker-credential-"

    let name: String
    let environment: [String: String]
    let timeout: Duration

    /// The interval between checks for the helper's output and exit.
    private static let pause = Duration.milliseconds(10)
    /// The size limit for the helper's output, in bytes.
    ///
    /// Longer output cannot be a valid login.
    private static let longestResponse = 1 << 20
    /// The helper's output when it has no credentials for the registry.
    private static let unknown = "credentials not found in native keychain"
    /// The user name that marks the secret as an identity token.
    private static let token = "<token>"

    private var program: String { Self.prefix + name }

    /// Returns the login for a registry, or `nil` if the helper has none.
    ///
    /// - Throws: an error with the cause and a command that shows the helper's output.
    func login(to key: String) async throws(EngineError) -> RegistryLogin? {
        let response = try await response(to: key)
        let text = String(decoding: response.bytes, as: UTF8.self)
        guard response.status == 0 else {
            let message = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            if message == Self.unknown { return nil }
            throw failure("exit status \(response.status)", key)
        }
        guard let tree = try? JSONValue(bytes: response.bytes), case .object = tree else {
            throw failure("output is not JSON", key)
        }
        var login = RegistryLogin(server: key)
        let (user, secret) = (tree["Username"]?.text ?? "", tree["Secret"]?.text ?? "")
        if user == Self.token {
            login.identityToken = secret
        } else {
            login.username = user
            login.password = secret
        }
        return login
    }

    private func failure(_ why: String, _ key: String) -> EngineError {
        .unusableLogin("\(program): \(why); to see its output, run: echo \(key) | \(program) get")
    }

    // MARK: - The process

    private func response(
        to key: String
    ) async throws(EngineError) -> (status: Int32, bytes: [UInt8]) {
        guard !name.contains("/"),
            let path = SpawnedProcess.find(program, on: environment["PATH"] ?? "")
        else {
            throw .unusableLogin(
                "\(program) is set in Docker's config.json but was not found in PATH"
            )
        }
        let (question, responses) = (try Pipe(), try Pipe())
        let errors = open("/dev/null", O_WRONLY | O_CLOEXEC)
        defer { close(errors) }
        // The registry name fits in the pipe buffer, so it can be written before the helper starts.
        question.write(key)
        question.closeWriting()
        question.awaitWriters()
        let process: SpawnedProcess
        do throws(SpawnedProcess.StartError) {
            defer { responses.closeWriting() }
            process = try SpawnedProcess(
                [path, "get"],
                environment: environment,
                streams: [question.reading, responses.writing, errors],
                group: .session
            )
        } catch {
            throw failure(error.reason.lowercased(), key)
        }
        return try await collect(responses, from: process, key)
    }

    private func collect(
        _ pipe: Pipe,
        from process: SpawnedProcess,
        _ key: String
    ) async throws(EngineError) -> (status: Int32, bytes: [UInt8]) {
        let deadline = ContinuousClock.now + timeout
        var bytes: [UInt8] = []
        var isCalledOff = false
        while true {
            // Check the deadline first, so that a delayed poll still sees a helper that has exited.
            let isLate = ContinuousClock.now >= deadline
            let exitCode = process.exitCode()
            bytes += pipe.read()
            if let exitCode { return (exitCode, bytes) }
            if isCalledOff || isLate || bytes.count > Self.longestResponse {
                // The helper leads its own process group, so this also kills its children.
                process.send(SIGKILL)
                process.wait()
                let why: String =
                    if isCalledOff {
                        "the request was canceled"
                    } else if isLate {
                        "no answer within \(timeout.components.seconds) s"
                    } else {
                        "output is too long"
                    }
                throw failure(why, key)
            }
            isCalledOff = (try? await Task.sleep(for: Self.pause)) == nil
        }
    }
}

/// A pipe with non-blocking reads whose ends are closed on deinit.
///
/// It is a named pipe so that its ends can be opened close-on-exec atomically. Otherwise a process
/// that is started concurrently could inherit an end and delay EOF.
private final class Pipe {
    let reading: Int32
    private(set) var writing: Int32

    init() throws(EngineError) {
        guard let directory = PrivateDirectory.make(for: "login") else {
            throw .unusableLogin("cannot create a directory in /tmp")
        }
        let name = directory + "/pipe"
        defer {
            unlink(name)
            rmdir(directory)
        }
        mkfifo(name, 0o600)
        // A blocking open for reading would wait for a writer.
        reading = open(name, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
        writing = open(name, O_WRONLY | O_CLOEXEC)
        guard reading >= 0, writing >= 0 else { throw .unusableLogin("too many open files") }
    }

    /// Makes reads blocking, so that the child process waits for its input.
    func awaitWriters() { _ = fcntl(reading, F_SETFL, 0) }

    func write(_ text: String) {
        var text = text
        text.withUTF8 { _ = Glibc.write(writing, $0.baseAddress, $0.count) }
    }

    func closeWriting() {
        if writing >= 0 { close(writing) }
        writing = -1
    }

    /// Returns the bytes that are available now.
    func read() -> [UInt8] {
        var found: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 65_536)
        // Bound the loop in case the writer never stops.
        for _ in 0..<16 {
            let count = Glibc.read(reading, &chunk, chunk.count)
            guard count > 0 else { break }
            found += chunk[..<count]
        }
        return found
    }

    deinit {
        closeWriting()
        close(reading)
    }
}
