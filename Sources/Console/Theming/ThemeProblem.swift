package import Cells

/// A problem in a theme, with its location.
package struct ThemeProblem: Error, Hashable, Sendable {
    package enum Reason: Hashable, Sendable {
        case unreadable(String)
        case notTOML(String)
        case laterVersion(known: Int)
        case unknownKey(String)
        case unknownSlot(String)
        case unknownField(String)
        case unknownColor(String)
        case unknownAttribute(String)
        case unknownKind(String)
        case unknownTheme(String)
        case reservedName(String)
        case wrongType(key: String, expected: String)
        /// The chain of bases, ending with the repeated theme.
        case inheritanceCycle([String])
        case missingSlot(StyleRole)
        /// The actual and the minimum contrast, in hundredths.
        case weakContrast(StyleRole, found: Int, expected: Int)
        case invisible(StyleRole, ColorDepth)
        case sameInMono(StyleRole, StyleRole)
        case confusable(StyleRole, StyleRole, ColorVision)
    }

    /// The file path, or the name of a built-in theme.
    package var file: String
    /// The line number, starting at 1; `nil` if the problem applies to the whole file.
    package var line: Int?
    package var reason: Reason
    /// The valid word that is most similar to the invalid word.
    package var suggestion: String?
}

/// An error in loading a theme, with one or more problems sorted by line.
package struct ThemeError: Error, Hashable, Sendable, CustomStringConvertible {
    package let problems: [ThemeProblem]

    package var description: String {
        problems.map(\.description).joined(separator: "\n")
    }
}

extension ThemeProblem: CustomStringConvertible {
    /// A one-line message such as `themes/mine.toml:12: unknown slot "bordr"`, followed by any
    /// suggestion.
    package var description: String {
        let location = line.map { "\(file):\($0)" } ?? file
        let hint = suggestion.map { "; did you mean \"\($0)\"?" } ?? ""
        return "\(location): \(reason)\(hint)"
    }
}

extension ThemeProblem.Reason: CustomStringConvertible {
    package var description: String {
        switch self {
        case .unreadable(let why): "cannot read this file: \(why)"
        case .notTOML(let why): "invalid TOML: \(why)"
        case .laterVersion(let known):
            "unsupported theme file version; this skep supports version \(known)"
        case .unknownKey(let key): "unknown key \"\(key)\""
        case .unknownSlot(let name): "unknown slot \"\(name)\""
        case .unknownField(let name): "unknown field \"\(name)\" in a slot"
        case .unknownColor(let name): "unknown color \"\(name)\""
        case .unknownAttribute(let name): "unknown attribute \"\(name)\""
        case .unknownKind(let name): "unknown kind \"\(name)\""
        case .unknownTheme(let name): "theme \"\(name)\" not found"
        case .reservedName(let name): "\"\(name)\" is a built-in color name and cannot be redefined"
        case .wrongType(let key, let desired): "\"\(key)\" must be \(desired)"
        case .inheritanceCycle(let names):
            "circular theme inheritance: \(names.joined(separator: " → "))"
        case .missingSlot(let slot):
            "slot \"\(slot.name)\" is not set in this theme or a base theme"
        case .weakContrast(let slot, let found, let desired):
            "slot \"\(slot.name)\" has a contrast of \(Self.decimal(found)):1 "
                + "and needs \(Self.decimal(desired)):1"
        case .invisible(let slot, let depth):
            "slot \"\(slot.name)\" is invisible at color depth \(depth)"
        case .sameInMono(let first, let second):
            "slots \"\(first.name)\" and \"\(second.name)\" look the same without colors"
        case .confusable(let first, let second, let vision):
            "slots \"\(first.name)\" and \"\(second.name)\" look alike "
                + (vision == .usual ? "" : "with \(vision.rawValue) ")
                + "and have the same attributes"
        }
    }

    private static func decimal(_ hundredths: Int) -> String {
        let rest = hundredths % 100
        return "\(hundredths / 100).\(rest < 10 ? "0" : "")\(rest)"
    }
}
