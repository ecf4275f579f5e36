/// An error in a catalog file, with its location.
package struct ImageCatalogError: Error, Hashable, Sendable, CustomStringConvertible {
    package enum Problem: Hashable, Sendable {
        case notYAML(String)
        case unknownKey(String, nearest: String?)
        case missingKey(String)
        case notAMapping
        case notAList
        case notAText
        /// The value is invalid; `expected` describes the valid form.
        case badValue(String, expected: String)
        case badTemplate(String, expected: String)
    }

    package var file: String
    /// The line number, starting at 1.
    package var line: Int
    /// The key path, such as `images › nginx › logs[0]`.
    package var path: String
    package var problem: Problem

    package var description: String {
        let location = path.isEmpty ? "" : "\(path): "
        return "\(file):\(line): \(location)\(problem.text)"
    }
}

extension ImageCatalogError.Problem {
    fileprivate var text: String {
        switch self {
        case .notYAML(let reason): "invalid YAML: \(reason)"
        case .unknownKey(let key, let nearest?):
            "unknown key \"\(key)\"; did you mean \"\(nearest)\"?"
        case .unknownKey(let key, nil): "unknown key \"\(key)\""
        case .missingKey(let keys): "requires \(keys)"
        case .notAMapping: "must be a mapping of keys to values"
        case .notAList: "must be a list"
        case .notAText: "must be a single value"
        case .badValue(let value, let expected): "\"\(value)\" is not \(expected)"
        case .badTemplate(let text, let expected):
            "invalid placeholder {{\(text)}}; it must be \(expected)"
        }
    }
}
