import Basics
import SwarmModel

package enum ComposeError: Error, Hashable, Sendable {
    package enum AliasError: Hashable, Sendable {
        case unknown, containsItself
    }

    /// The kinds of object that a service may refer to.
    package enum Reference: String, Hashable, Sendable {
        case network, config, secret, volume
    }

    /// Docker's error message, with a suggested fix if one is known.
    case refused(String, hint: String? = nil, at: FileLocation)

    // Errors in reading the file.
    case noFiles
    case tooLarge(file: String, bytes: Int, limit: Int)
    case encoding(String, at: FileLocation)

    // YAML errors.
    case syntax(String, at: FileLocation)
    case duplicateKey(String, first: FileLocation, at: FileLocation)
    case key(found: String, at: FileLocation)
    case mergeKey(found: String, at: FileLocation)
    case alias(String, AliasError, at: FileLocation)
    case tag(String, at: FileLocation)
    case limit(String, at: FileLocation)
    case empty(file: String)
    case topLevel(found: String, at: FileLocation)

    // Variable interpolation errors.
    case interpolation(String, path: String, at: FileLocation)
    case requiredVariable(String, reason: String, path: String, at: FileLocation)
    case environmentFile(String, at: FileLocation)

    // Compose schema errors.
    case unsupportedVersion(String, at: FileLocation)
    case differentVersions(String, String, at: FileLocation)
    case unknownKey(String, path: String, nearest: String?, at: FileLocation)
    case composeOnlyKey(String, path: String, at: FileLocation)
    case forbiddenKey(String, path: String, advice: String, at: FileLocation)
    case wrongType(path: String, expected: String, found: String, at: FileLocation)
    case invalidValue(path: String, reason: String, at: FileLocation)
    case mergeConflict(path: String, base: String, override: String, at: FileLocation)

    // Errors in references and conflicts between objects.
    case invalidImage(service: String, reason: String, at: FileLocation)
    case undefined(Reference, String, service: String, nearest: String?, at: FileLocation)
    case conflict(String, at: FileLocation)

    // Errors in the conversion to specs.
    case invalidStackName(String)
    case notFound(Reference, String, service: String)
}

extension ComposeError: CustomStringConvertible {
    /// The error as one line, in the form `file:line: text`.
    ///
    /// Syntax errors also include the column.
    package var message: String {
        guard let location else { return text }
        if case .syntax = self {
            return "\(location.file):\(location.line):\(location.column): \(text)"
        }
        return "\(location.file):\(location.line): \(text)"
    }

    package var description: String { message }

    /// The file and line of the error; `nil` for an error that no single file causes, such as an
    /// invalid stack name.
    package var location: FileLocation? {
        switch self {
        case .refused(_, _, let location), .encoding(_, let location), .syntax(_, let location),
            .duplicateKey(_, _, let location),
            .key(_, let location), .mergeKey(_, let location), .alias(_, _, let location),
            .tag(_, let location), .limit(_, let location),
            .topLevel(_, let location), .interpolation(_, _, let location),
            .requiredVariable(_, _, _, let location), .environmentFile(_, let location),
            .unsupportedVersion(_, let location), .differentVersions(_, _, let location),
            .unknownKey(_, _, _, let location), .composeOnlyKey(_, _, let location),
            .forbiddenKey(_, _, _, let location), .wrongType(_, _, _, let location),
            .invalidValue(_, _, let location),
            .mergeConflict(_, _, _, let location), .invalidImage(_, _, let location),
            .undefined(_, _, _, _, let location), .conflict(_, let location):
            location
        case .tooLarge(let file, _, _), .empty(let file):
            FileLocation(file: file, line: 1)
        case .noFiles, .invalidStackName, .notFound:
            nil
        }
    }

    /// The message without its location.
    ///
    /// Uses Docker's message if Docker has one for this error.
    package var text: String {
        switch self {
        case .refused(let message, let hint, _): message + (hint.map { "; \($0)" } ?? "")
        case .noFiles, .tooLarge, .encoding, .empty, .topLevel: fileText
        case .syntax, .duplicateKey, .key, .mergeKey, .alias, .tag, .limit:
            "yaml: " + yamlText
        case .interpolation, .requiredVariable, .environmentFile: variableText
        case .invalidImage, .undefined, .conflict, .invalidStackName, .notFound:
            stackText
        default: keyText
        }
    }
}

extension ComposeError {
    private var fileText: String {
        switch self {
        case .tooLarge(_, let bytes, let limit):
            "the file is too large: \(bytes) bytes (the limit is \(limit))"
        case .encoding(let problem, _): problem
        case .empty: "the file is empty"
        case .topLevel(let found, _): "top-level object must be a mapping, found \(found)"
        default: "specify a Compose file (with --compose-file)"
        }
    }

    private var yamlText: String {
        switch self {
        case .syntax(let problem, _), .limit(let problem, _): problem
        case .duplicateKey(let key, let first, _):
            "mapping key \(Quoted.text(key)) already defined at line \(first.line)"
        case .key(let found, _): "a key must be a string, found \(found)"
        case .mergeKey(let found, _): "`<<` needs a mapping or a list of mappings, found \(found)"
        case .alias(let name, .unknown, _): "unknown anchor '\(Quoted.bare(name))' referenced"
        case .alias(let name, .containsItself, _):
            "anchor '\(Quoted.bare(name))' value contains itself"
        case .tag(let tag, _): "unknown tag `\(Quoted.bare(tag))`"
        default: ""
        }
    }

    private var variableText: String {
        switch self {
        case .interpolation(let template, let path, _):
            "invalid interpolation format for \(path): \(goQuoted(template)); "
                + "you may need to escape any $ with another $"
        case .requiredVariable(let name, let reason, let path, _):
            "error while interpolating \(path): required variable \(name) is missing a value"
                + (reason.isEmpty ? "" : ": \(reason)")
        case .environmentFile(let problem, _): problem
        default: ""
        }
    }

    private var keyText: String {
        switch self {
        case .unsupportedVersion(let version, _): "unsupported Compose file version: \(version)"
        case .differentVersions(let first, let second, _):
            "version mismatched between two composefiles : \(first) and \(second)"
        case .unknownKey(let key, let path, let nearest, _):
            "\(lead(path))unknown key `\(Quoted.bare(key))`" + suggestion(nearest)
        case .composeOnlyKey(let key, let path, _):
            "\(lead(path))`\(key)` is only supported by Compose, not by docker stack deploy"
        case .forbiddenKey(let key, let path, let advice, _):
            "\(lead(path))unsupported option \(key): \(advice)"
        case .wrongType(let path, let expected, let found, _):
            "\(lead(path))expected \(expected), found \(found)"
        case .invalidValue(let path, let reason, _): "\(lead(path))\(reason)"
        case .mergeConflict(let path, let base, let override, _):
            "cannot override \(path): it is \(base) in an earlier file, but \(override) here"
        default: ""
        }
    }

    private var stackText: String {
        switch self {
        case .invalidImage(let service, let reason, _):
            "invalid image reference for service \(service): \(reason)"
        case .undefined(let kind, let name, let service, let nearest, _):
            "service \(service): undefined \(kind.rawValue) \"\(name)\"" + suggestion(nearest)
        case .conflict(let problem, _): problem
        case .invalidStackName(let name): "invalid stack name: \(Quoted.text(name))"
        case .notFound(let kind, let name, let service):
            "service \(service): \(kind.rawValue) not found: \(name)"
        default: ""
        }
    }

    private func lead(_ path: String) -> String { path.isEmpty ? "" : path + ": " }

    private func suggestion(_ nearest: String?) -> String {
        nearest.map { "; did you mean `\($0)`?" } ?? ""
    }
}
