import Foundation
import JourneyKit
import ProgramKit
import SuiteKit
import TerminalKit
import Testing

/// Runs the built skep binary as a user does.
enum Skep {
    static let binary = Installed.skep

    /// Starts the program in a terminal.
    ///
    /// - Parameters:
    ///   - arguments: The command-line arguments.
    ///   - home: The home directory with the settings and clusters to use.
    ///   - size: The terminal size.
    ///   - changes: Environment variables to set, or to unset with `nil`.
    ///   - input: A file to use as stdin instead of the terminal.
    /// - Returns: The running program and its terminal.
    /// - Throws: An error if the program cannot be started.
    static func start(
        _ arguments: [String] = [],
        in home: Home,
        size: TerminalSize = .ordinary,
        changes: [String: String?] = [:],
        input: String? = nil
    ) throws -> TerminalSession {
        var environment = home.environment
        for (name, value) in changes { environment[name] = value }
        let program = PseudoTerminal.Program(
            path: binary,
            arguments: arguments,
            environment: environment,
            directory: home.directory.path,
            input: input
        )
        return try TerminalSession(program, columns: size.columns, rows: size.rows)
    }

    /// Opens a new demo and waits for its first frame.
    static func demo(
        _ arguments: [String] = [],
        in home: Home,
        size: TerminalSize = .ordinary
    ) throws -> TerminalSession {
        let session = try start(
            ["demo", "--seed", "7", "--state", home.state] + arguments,
            in: home,
            size: size
        )
        try session.see("node1")
        return session
    }

    /// Opens an idle copy of the demo cluster.
    static func quietCluster(
        _ arguments: [String] = [],
        in home: Home,
        size: TerminalSize = .ordinary,
        changes: [String: String?] = [:]
    ) throws -> TerminalSession {
        if !FileManager.default.fileExists(atPath: home.state) {
            try copyQuietCluster(to: home.state)
        }
        let session = try start(
            ["--state", home.state] + arguments,
            in: home,
            size: size,
            changes: changes
        )
        try session.see("node1")
        return session
    }

    /// Copies the idle demo cluster to `path`.
    static func copyQuietCluster(to path: String) throws {
        try FileManager.default.copyItem(atPath: template.get().state, toPath: path)
        // The copy starts with an empty operations log.
        try FileManager.default.removeItem(atPath: path + "/deeds.json")
    }

    /// A demo that was closed before its update started.
    ///
    /// It is created once.
    private static let template: Result<Home, any Error> = Result {
        let home = try Home()
        let session = try demo(in: home)
        try session.leave()
        atexit { Skep.discardTemplate() }
        return home
    }

    /// Removes the template's home directory, because static values are never deinitialized.
    private static func discardTemplate() {
        try? FileManager.default.removeItem(at: template.get().directory)
    }

    /// Runs a non-interactive command and returns its output and exit status.
    static func output(
        _ arguments: [String],
        in home: Home,
        changes: [String: String?] = [:],
        input: String? = nil
    ) throws -> (text: String, ending: PseudoTerminal.Ending) {
        let size = TerminalSize(columns: 200, rows: 60)
        let session = try start(arguments, in: home, size: size, changes: changes, input: input)
        let ending = try session.waitForEnd()
        return (session.picture.lines.joined(separator: "\n"), ending)
    }
}

/// The size of a terminal.
struct TerminalSize: CustomTestStringConvertible, Sendable {
    let columns: Int
    let rows: Int

    static let small = TerminalSize(columns: 80, rows: 24)
    static let ordinary = TerminalSize(columns: 120, rows: 40)
    static let large = TerminalSize(columns: 200, rows: 50)

    var testDescription: String { "\(columns)x\(rows)" }
}

/// All tests that run the real binary.
///
/// They run serially because they share the CPUs.
@Suite(.optIn(.system), .serialized) struct EndToEndTests {}
