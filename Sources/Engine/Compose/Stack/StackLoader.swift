import SwarmModel

/// Loads files as `docker stack deploy -c a -c b` does.
///
/// - Source: docker/cli `cli/compose/loader/loader.go`: `Load`.
struct StackLoader {
    let input: ComposeInput

    func load(
        readFile: @escaping ComposeFileReader
    ) throws(ComposeError) -> (file: StackFile, warnings: [ComposeWarning]) {
        var roots: [YAMLNode] = []
        for file in input.files {
            guard let root = try input.document(of: file) else {
                throw .topLevel(found: "nothing", at: FileLocation(file: file.path, line: 1))
            }
            roots.append(root)
        }
        guard let first = roots.first else { throw .noFiles }
        let version = Self.version(of: first)
        var interpolation = StackInterpolation(environment: input.environment)
        var merged: StackFile?
        var warnings: [ComposeWarning] = []
        for root in roots {
            let own = Self.version(of: root)
            guard own.normal == version.normal else {
                throw .differentVersions(version.normal, own.normal, at: own.location)
            }
            try Self.checkForbidden(root)
            let tree = try interpolation.interpolate(root)
            guard let format = StackFormat(version.text) else {
                throw .unsupportedVersion(version.normal, at: version.location)
            }
            try Self.checkValues(of: tree)
            try PortSpec.checkCount(in: tree)
            if let error = SchemaChecker.failure(in: tree, format.file) { throw error }
            let reading = StackFileReading(input: input, readFile: readFile)
            let file = try reading.file(tree)
            warnings += reading.valueless.warnings
            merged =
                try merged.map { base throws(ComposeError) in
                    try StackMerge.merge(base, file)
                } ?? file
            warnings += Self.directives(in: tree) + PortAddresses.warnings(in: tree)
        }
        warnings = self.warnings(about: interpolation.variables) + warnings
        return (merged ?? StackFile(), warnings + IgnoredOptions(in: roots).warnings)
    }

    /// Returns a file's version as written and in normalized form.
    private static func version(
        of root: YAMLNode
    ) -> (text: String?, normal: String, location: FileLocation) {
        let node = root.mapping?["version"]
        let text = node.map { $0.goText ?? "<nil>" }
        let isNewest = ["", "3"].contains(text ?? "")
        return (
            text, isNewest ? "3.\(StackFormat.newest)" : text ?? "", node?.location ?? root.location
        )
    }

    /// Checks for forbidden options, which Docker rejects with advice before any other validation.
    private static func checkForbidden(_ root: YAMLNode) throws(ComposeError) {
        for service in root.mapping?["services"]?.mapping?.entries ?? [] {
            for entry in service.value.mapping?.entries ?? [] {
                guard let advice = Record.service.forbidden[entry.key] else { continue }
                throw .refused(
                    "Compose file contains unsupported options: \(entry.key): \(advice)",
                    at: entry.keyLocation
                )
            }
        }
    }

    private static func directives(in node: YAMLNode) -> [ComposeWarning] {
        let inner = (node.list ?? []) + (node.mapping?.entries.map(\.value) ?? [])
        let own = node.directive.map { directive in
            ComposeWarning.tagOfCompose(
                directive == .reset ? "!reset" : "!override",
                at: node.location
            )
        }
        return (own.map { [$0] } ?? []) + inner.flatMap(directives)
    }

    /// Rejects values that cannot be encoded as JSON, because Docker encodes the tree before
    /// validating it.
    private static func checkValues(of node: YAMLNode) throws(ComposeError) {
        switch node.content {
        case .number(let value) where !value.isFinite:
            throw .refused("json: unsupported value: \(GoNumber.text(value))", at: node.location)
        case .list(let items):
            for item in items { try checkValues(of: item) }
        case .mapping(let mapping):
            if let location = mapping.otherKey {
                throw .refused(
                    "json: unsupported type: map[interface {}]interface {}",
                    hint: "a key must be a string: put it in quotes",
                    at: location
                )
            }
            for entry in mapping.entries { try checkValues(of: entry.value) }
        case .null, .boolean, .integer, .large, .number, .date, .text: return
        }
    }

    func warnings(about variables: StackVariables) -> [ComposeWarning] {
        dotEnv(variables) + variables.unset.map(ComposeWarning.unsetVariable)
    }

    /// Warns that Docker does not read the `.env` file, and lists the variables that it would have
    /// set.
    private func dotEnv(_ variables: StackVariables) -> [ComposeWarning] {
        guard let file = input.dotEnv else { return [] }
        let values = (try? DotEnvFile.variables(of: file, outside: input.environment)) ?? [:]
        let missed = variables.used.filter { values[$0] != nil && input.environment[$0] == nil }
        return [.environmentUnread(file.path, variables: missed.sorted())]
    }
}
