import ClusterSession
import ConfigFile
import FoundationEssentials
import NodeAccess
import NodeCalls
import POSIX
import Theming

/// The user's configuration file and the errors in it.
struct UserConfig {
    let configuration: UserConfiguration
    let problems: [ConfigProblem]

    static var path: String? { ConfigurationFile.path(in: ProcessInfo.processInfo.environment) }

    /// Loads the user's configuration, or the defaults if there is no file.
    static func load() -> UserConfig {
        guard let path, FileManager.default.fileExists(atPath: path) else {
            return UserConfig(configuration: UserConfiguration(), problems: [])
        }
        return read(path)
    }

    @Sendable static func engines(of session: any ClusterSession) -> NodeEngines {
        NodeEngines(session: session, version: Skep.version) {
            let settings = load().configuration.settings(for: $0)
            return AccessSettings(
                nodes: settings.nodes,
                isManagerOnly: settings.isManagerOnly == true
            )
        }
    }

    /// Reads and parses the configuration file at `path`.
    static func read(_ path: String) -> UserConfig {
        let bytes: [UInt8]
        do { bytes = try InputFile.read(path, limit: InputFile.textLimit) } catch {
            let message = "cannot read the file: \(error.reason)"
            let problem = ConfigProblem(file: path, line: 1, message: message)
            return UserConfig(configuration: .unreadable, problems: [problem])
        }
        let (configuration, problems) = ConfigReader.read(
            bytes: bytes,
            file: path,
            themes: ThemeLibrary.ofThisProgram.names
        )
        return UserConfig(configuration: configuration, problems: problems)
    }

    /// The first error and the number of other errors, or `nil` if there are no errors.
    var summary: String? {
        problems.first.map {
            problems.count > 1 ? "\($0) (and \(problems.count - 1) more)" : "\($0)"
        }
    }

    /// The notices to show when the console opens.
    var notes: [String] { summary.map { ["\($0); run skep config check"] } ?? [] }
}
