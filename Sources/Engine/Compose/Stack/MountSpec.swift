/// Parses the short volume syntax, `[source:]target[:options]`.
///
/// - Source: docker/cli `cli/compose/loader/volume.go`.
enum MountSpec {
    struct ParseError: Error { let reason: String }

    private static let propagations = [
        "rprivate", "private", "rshared", "shared", "rslave", "slave",
    ]

    static func parse(_ text: String) throws(ParseError) -> StackMount {
        var mount = StackMount()
        mount.kind = "volume"
        if text.isEmpty { throw ParseError(reason: "invalid empty volume spec") }
        if text.utf8.count <= 2 {
            mount.target = text
            return mount
        }
        func failure(_ reason: String) -> ParseError {
            ParseError(reason: "invalid spec: \(text): \(reason)")
        }
        let sections = sections(of: text)
        for (index, section) in sections.enumerated() {
            let isLast = index == sections.count - 1
            if section.isEmpty { throw failure("empty section between colons") }
            if mount.source.isEmpty, isLast {
                mount.target = section
            } else if mount.source.isEmpty {
                mount.source = section
            } else if mount.target.isEmpty {
                mount.target = section
            } else if !isLast {
                throw failure("too many colons")
            } else {
                take(section, for: &mount)
            }
        }
        if isPath(mount.source) { mount.kind = "bind" }
        return mount
    }

    /// Applies mount options, ignoring unknown ones.
    private static func take(_ options: String, for mount: inout StackMount) {
        for option in options.split(separator: ",").map(String.init) {
            switch option {
            case "ro": mount.readOnly = true
            case "rw": mount.readOnly = false
            case "nocopy": mount.volume = .init(noCopy: true)
            default: if propagations.contains(option) { mount.propagation = option }
            }
        }
    }

    /// Splits at colons, except after a Windows drive letter.
    private static func sections(of text: String) -> [String] {
        var sections: [String.UnicodeScalarView] = [.init()]
        for scalar in text.unicodeScalars {
            let current = sections[sections.count - 1]
            if scalar == ":", !(current.count == 1 && isLetter(current.first)) {
                sections.append(.init())
            } else {
                sections[sections.count - 1].append(scalar)
            }
        }
        return sections.map { String($0) }
    }

    private static func isPath(_ source: String) -> Bool {
        let scalars = source.unicodeScalars
        guard let first = scalars.first else { return false }
        if "./~".unicodeScalars.contains(first) || source.hasPrefix(#"\\"#) { return true }
        return isLetter(first) && scalars.dropFirst().first == ":"
    }

    private static func isLetter(_ scalar: Unicode.Scalar?) -> Bool {
        guard let scalar else { return false }
        return Character(scalar).isLetter
    }
}
