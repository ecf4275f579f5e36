import SwarmModel
import YAMLText

/// The Compose files to load, in order, and the values of their variables.
package struct ComposeInput: Sendable {
    /// Later files override earlier files.
    package var files: [SourceFile]
    package var rules: StackRules
    package var environment: [String: String]
    /// The project's `.env` file, which is read only under `docker compose` rules.
    ///
    /// The environment takes precedence over it.
    package var dotEnv: SourceFile?
    /// The base directory for relative paths in all files; defaults to the directory of the first
    /// file.
    package var projectDirectory: String

    package init(
        files: [SourceFile],
        rules: StackRules = .stack,
        environment: [String: String] = [:],
        dotEnv: SourceFile? = nil,
        projectDirectory: String? = nil
    ) {
        self.files = files
        self.rules = rules
        self.environment = environment
        self.dotEnv = dotEnv
        self.projectDirectory = projectDirectory ?? FilePath.directory(of: files.first?.path ?? "")
    }

    /// Parses one file into a YAML tree, or returns `nil` if the file is empty.
    func document(of file: SourceFile) throws(ComposeError) -> YAMLNode? {
        try file.checkSize()
        guard let root = try YAMLReader.read(file.bytes, file: file.path, rules: rules) else {
            return nil
        }
        guard root.mapping != nil else { throw .topLevel(found: root.found, at: root.location) }
        return root
    }

    /// Runs `work`, and adds the name and line of a false space to an error in the same file.
    func namingWhitespace<Value>(
        _ work: () throws(ComposeError) -> Value
    ) throws(ComposeError) -> Value {
        do { return try work() } catch {
            // The parser has already added the advice to a syntax error.
            if case .syntax = error { throw error }
            guard let location = error.location,
                let text = files.first(where: { $0.path == location.file })?.bytes,
                let advice = YAMLWhitespace.advice(for: text, errorLine: location.line)
            else { throw error }
            throw .refused(error.text, hint: advice, at: location)
        }
    }
}

/// Loads stack files like `docker stack deploy` or `docker compose config`.
package enum ComposeLoader {
    /// Reads, merges and validates the files.
    ///
    /// - Parameters:
    ///   - input: The files and the values of their variables.
    ///   - readFile: Reads referenced files: configs, secrets and environment files.
    /// - Returns: The merged stack.
    /// - Throws: The first error, with its location.
    package static func load(
        _ input: ComposeInput,
        readFile: @escaping ComposeFileReader
    ) throws(ComposeError) -> ComposeStack {
        var loaded = try input.namingWhitespace { () throws(ComposeError) in
            try stack(input, readFile)
        }
        loaded.unset = UnsetVariables(in: loaded, of: input) { try stack($0, readFile) }
        loaded.warnings.removeAll { if case .valuelessName = $0 { true } else { false } }
        return loaded
    }

    /// Returns the warnings about variables that became empty, which can explain an error of ``load(_:readFile:)``.
    package static func variableWarnings(_ input: ComposeInput) -> [ComposeWarning] {
        let roots = input.files.compactMap { try? input.document(of: $0) }
        guard input.rules == .compose else {
            var interpolation = StackInterpolation(environment: input.environment)
            for root in roots { _ = try? interpolation.interpolate(root) }
            return StackLoader(input: input).warnings(about: interpolation.variables).filter {
                if case .environmentUnread(_, variables: []) = $0 { false } else { true }
            }
        }
        let environment = ((try? withDotEnv(input)) ?? input).environment
        var interpolation = TreeInterpolation(environment: environment)
        for root in roots { _ = try? interpolation.interpolate(root) }
        return interpolation.unset.map(ComposeWarning.unsetVariable)
    }

    /// The maximum total size of a stack's secret and config files, in bytes.
    private static let maximumDataSize = 64 * 1_048_576

    private static func stack(
        _ input: ComposeInput,
        _ readFile: @escaping ComposeFileReader
    ) throws(ComposeError) -> ComposeStack {
        var input = input
        var warnings: [ComposeWarning] = []
        var file: StackFile
        switch input.rules {
        case .stack:
            (file, warnings) = try StackLoader(input: input).load(readFile: readFile)
        case .compose:
            if let dotEnv = input.dotEnv { warnings.append(.environmentRead(dotEnv.path)) }
            input = try withDotEnv(input)
            let files = try LoadedFiles(input)
            warnings += files.warnings
            let reading = StackFileReading(input: input, readFile: readFile)
            file = try reading.file(files.tree)
            warnings += reading.valueless.warnings
        }
        try checkImages(of: file)
        var size = 0
        try read(&file.secrets, readFile, size: &size)
        try read(&file.configs, readFile, size: &size)
        let stack = ComposeStack(file: file, warnings: warnings)
        // Run a trial conversion to detect conflicts between objects before anything is created.
        _ = try stack.requests(of: StackName("stack")) { $0 }
        return stack
    }

    /// Merges the files as `docker compose` does, and returns one file that `docker stack deploy`
    /// accepts.
    ///
    /// The result is in canonical form and omits keys that do not apply to a swarm.
    ///
    /// - Throws: The first error, with its location.
    package static func config(_ input: ComposeInput) throws(ComposeError) -> String {
        let tree = try input.namingWhitespace { () throws(ComposeError) in
            try LoadedFiles(withDotEnv(input)).tree
        }
        var mapping = tree.mapping ?? YAMLMapping()
        // Omit `version`, because an explicit version would disable the features of later versions.
        for key in ["name", "version"] { mapping.remove(key) }
        let paths = AbsolutePaths(directory: input.projectDirectory)
        return YAMLWriter.block(paths.tree(tree.with(.mapping(mapping))))
    }

    private static func withDotEnv(_ input: ComposeInput) throws(ComposeError) -> ComposeInput {
        guard let dotEnv = input.dotEnv else { return input }
        var input = input
        let values = try DotEnvFile.variables(of: dotEnv, outside: input.environment)
        input.environment.merge(values) { outside, _ in outside }
        return input
    }

    private static func checkImages(of file: StackFile) throws(ComposeError) {
        for (name, service) in file.services.sorted(by: { $0.key < $1.key }) {
            guard let problem = StackImage.problem(of: service.image) else { continue }
            throw .invalidImage(
                service: name,
                reason: problem,
                at: service.locations["image"] ?? service.location
            )
        }
    }

    /// Loads the file contents of secrets and configs.
    private static func read(
        _ objects: inout [String: StackObject],
        _ readFile: @escaping ComposeFileReader,
        size: inout Int
    ) throws(ComposeError) {
        for (key, object) in objects.sorted(by: { $0.key < $1.key }) {
            if object.isExternal || !object.driver.isEmpty { continue }
            do throws(UnreadableFile) {
                objects[key]?.data = try readFile(object.file)
            } catch {
                let hint = object.isWithoutFile ? "specify `file` or `external: true`" : nil
                throw .refused(error.reason, hint: hint, at: object.location)
            }
            size += objects[key]?.data.count ?? 0
            guard size <= maximumDataSize else {
                throw .refused(
                    "the secret and config files exceed \(maximumDataSize) bytes in total",
                    at: object.location
                )
            }
        }
    }
}
