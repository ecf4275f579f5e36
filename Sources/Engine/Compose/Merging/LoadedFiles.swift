import SwarmModel

/// The files loaded under `docker compose` rules: one merged tree in canonical form, plus warnings.
struct LoadedFiles {
    private(set) var tree: YAMLNode
    private(set) var warnings: [ComposeWarning] = []

    init(_ input: ComposeInput) throws(ComposeError) {
        guard let first = input.files.first else { throw .noFiles }
        tree = YAMLNode(
            .mapping(YAMLMapping()),
            at: FileLocation(file: first.path, line: 1)
        )
        var version: String?
        var interpolation = TreeInterpolation(environment: input.environment)
        for file in input.files {
            guard let root = try input.document(of: file) else { throw .empty(file: file.path) }
            let raw = try interpolation.interpolate(root)
            version = try Self.version(of: raw, after: version)
            try PortSpec.checkCount(in: raw)
            warnings += PortAddresses.warnings(in: raw)
            let checked = try ShapeChecker().check(raw, as: .record(.file), at: TreePath())
            try Self.checkKeys(of: checked)
            tree = try TreeMerge.settled(TreeMerge.merge(tree, checked)) ?? tree
        }
        warnings = interpolation.unset.map(ComposeWarning.unsetVariable) + warnings
        warnings += IgnoredOptions(in: [tree]).warnings
    }

    private static func version(
        of root: YAMLNode,
        after earlier: String?
    ) throws(ComposeError) -> String? {
        guard let node = root.mapping?["version"], !node.isNull else { return earlier }
        guard let version = node.text else {
            throw .wrongType(
                path: "version",
                expected: "a string such as \"3.8\" (put it in quotes)",
                found: node.found,
                at: node.location
            )
        }
        let known = ["", "3"] + (0...13).map { "3.\($0)" }
        guard known.contains(version) else { throw .unsupportedVersion(version, at: node.location) }
        if let earlier, earlier != version {
            throw .differentVersions(earlier, version, at: node.location)
        }
        return version
    }

    /// Checks that object names contain only letters, digits and `._-`.
    private static func checkKeys(of root: YAMLNode) throws(ComposeError) {
        for section in ["services", "networks", "volumes", "configs", "secrets"] {
            for entry in root.mapping?[section]?.mapping?.entries ?? [] {
                let isName = entry.key.utf8.allSatisfy { byte in
                    byte < 128
                        && (Character(Unicode.Scalar(byte)).isLetter || (48...57).contains(byte))
                        || "._-".utf8.contains(byte)
                }
                guard isName, !entry.key.isEmpty else {
                    throw .invalidValue(
                        path: section,
                        reason: "invalid name \(Quoted.text(entry.key)): use only letters, "
                            + "digits, dots, dashes and underscores",
                        at: entry.keyLocation
                    )
                }
            }
        }
    }
}
