import SwarmModel
import Basics

/// The value checks that Docker performs while it parses the command line.
enum FlagValues {
    /// Validates a value and returns it as typed, except that integers and booleans are normalized.
    static func checked(_ value: String, of flag: DockerFlag) throws(FlagValueError) -> String {
        do throws(InvalidValue) {
            switch flag.kind {
            case .toggle: return "\(try toggle(value))"
            case .int: return "\(try NumberFlag.signed(value))"
            case .uint: return "\(try NumberFlag.unsigned(value))"
            case .uint32: return "\(try NumberFlag.unsigned32(value))"
            case .float: _ = try NumberFlag.float(value)
            case .duration: _ = try DurationFlag.read(value)
            case .length: _ = try DurationFlag.positive(value)
            case .filter where !value.isEmpty && !value.contains("="):
                throw InvalidValue("bad format of filter (expected name=value)")
            default: break
            }
            return value
        } catch {
            throw .value(value, flag: flag.fullName, reason: error.reason)
        }
    }

    /// - Source: Go's `strconv.ParseBool`.
    static func toggle(_ value: String) throws(InvalidValue) -> Bool {
        switch value {
        case "1", "t", "T", "true", "TRUE", "True": true
        case "0", "f", "F", "false", "FALSE", "False": false
        default: throw InvalidValue("strconv.ParseBool: parsing \(goQuoted(value)): invalid syntax")
        }
    }
}
