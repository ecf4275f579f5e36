/// The severity of a log line.
package enum LogLevel: UInt8, Comparable, CaseIterable, Sendable {
    case debug, info, warning, error, fatal

    private static let names: [String: LogLevel] = {
        let groups: [(LogLevel, String)] = [
            (.debug, "debug dbug debu dbg trace trce trac trc verbose vrb fine finer finest"),
            (.info, "info inf information notice"),
            (.warning, "warning warn wrn"),
            (.error, "error erro err eror fail severe"),
            (.fatal, "fatal fata ftl panic pani dpanic critical crit alert emerg emergency"),
        ]
        let pairs = groups.flatMap { level, names in
            names.split(separator: " ").map { (String($0), level) }
        }
        return Dictionary(uniqueKeysWithValues: pairs)
    }()

    /// Reads the name that a logging library uses, such as `WARN`, `dbug` or `Information`.
    package init?(name: String) {
        guard let level = Self.names[name.lowercased()] else { return nil }
        self = level
    }

    /// Reads the initial that glog, MongoDB and logcat use.
    init?(initial: UInt8) {
        switch Unicode.Scalar(initial) {
        case "D", "V": self = .debug
        case "I": self = .info
        case "W": self = .warning
        case "E": self = .error
        case "F": self = .fatal
        default: return nil
        }
    }

    /// Reads the number that syslog (0 to 7), pino and Bunyan (10 to 60) or Monolog (100 to 600) uses.
    init?(number: Int) {
        switch number {
        case 7, 10..<30, 100..<200: self = .debug
        case 5, 6, 30..<40, 200..<300: self = .info
        case 4, 40..<50, 300..<400: self = .warning
        case 3, 50..<60, 400..<500: self = .error
        case 0...2, 60..<100, 500...600: self = .fatal
        default: return nil
        }
    }

    /// Nextcloud and ownCloud count up from 0.
    init?(nextcloud number: Int) {
        let levels: [LogLevel] = [.debug, .info, .warning, .error, .fatal]
        guard levels.indices.contains(number) else { return nil }
        self = levels[number]
    }

    /// Judges a request by its HTTP status.
    init?(status: Int) {
        switch status {
        case 100..<400: self = .info
        case 400..<500: self = .warning
        case 500..<600: self = .error
        default: return nil
        }
    }

    /// The word that starts a structured line on the screen.
    package var label: String {
        switch self {
        case .debug: "DEBUG"
        case .info: "INFO"
        case .warning: "WARN"
        case .error: "ERROR"
        case .fatal: "FATAL"
        }
    }

    package static func < (left: LogLevel, right: LogLevel) -> Bool {
        left.rawValue < right.rawValue
    }
}

extension LogLevel? {
    /// Whether a line is at least this severe.
    ///
    /// A line without a level counts as information.
    package func isAtLeast(_ level: LogLevel) -> Bool { (self ?? .info) >= level }
}
