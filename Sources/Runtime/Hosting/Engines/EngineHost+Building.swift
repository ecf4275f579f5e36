import Basics
import ClusterSession
import ContainerShell
package import Machines
import SwarmModel

extension EngineHost {
    package func build(_ order: BuildRequest) -> AsyncStream<BuildEvent> {
        let (stream, continuation) = AsyncStream.makeStream(of: BuildEvent.self)
        let work = Task {
            var build = ImageBuild(engine: self, order, context, continuation)
            do throws(BuildError) {
                try await build.run()
            } catch {
                continuation.yield(.failure(error.message, code: error.code))
            }
            continuation.finish()
        }
        continuation.onTermination = { _ in work.cancel() }
        return stream
    }
}

struct BuildError: Error {
    var message: String
    var code: Int32?

    init(_ message: String, code: Int32? = nil) {
        self.message = message
        self.code = code
    }

    init(_ error: EngineError) { self.init(error.message) }
}

/// Runs a Dockerfile one instruction at a time.
///
/// Each instruction creates an image.
///
/// - Source: the classic builder's output; moby daemon/builder/dockerfile.
struct ImageBuild {
    private static let proxies: Set<String> = [
        "HTTP_PROXY", "HTTPS_PROXY", "FTP_PROXY", "NO_PROXY", "ALL_PROXY",
    ]

    let engine: EngineHost
    let order: BuildRequest
    let context: EngineContext
    let output: AsyncStream<BuildEvent>.Continuation

    /// The base image for the next step.
    ///
    /// Empty if there is none yet.
    private var image = ""
    private var config = ContainerForms.config
    private var hasCommand = false
    private var usesCache: Bool
    /// The build arguments in scope for this stage, and those declared before the first stage.
    private var arguments: [String: String] = [:]
    private var global: [String: String] = [:]
    private var stages: [String: String] = [:]
    private var stageCount = 0
    private var used: Set<String> = []

    init(
        engine: EngineHost,
        _ order: BuildRequest,
        _ context: EngineContext,
        _ output: AsyncStream<BuildEvent>.Continuation
    ) {
        self.engine = engine
        self.order = order
        self.context = context
        self.output = output
        usesCache = order.usesCache
    }

    private func write(_ text: String) { output.yield(.text(text)) }
    private func short(_ id: String) -> String { String(id.dropFirst(7).prefix(12)) }

    mutating func run() async throws(BuildError) {
        var lines = order.lines
        if !order.labels.isEmpty {
            let pairs = order.labels.sorted { $0.key < $1.key }.map {
                "\(goQuoted($0))=\(goQuoted($1))"
            }
            let text = pairs.joined(separator: " ")
            lines.append(
                DockerfileLine(name: "LABEL", text: text, original: "LABEL " + text, number: 0)
            )
        }
        var isDesired = true
        for (index, line) in lines.enumerated() where isDesired || line.number == 0 {
            if Task.isCancelled { throw BuildError("context canceled") }
            if line.name == "FROM", isTarget(stageCount) {
                isDesired = false
                continue
            }
            write("Step \(index + 1)/\(lines.count) : \(line.original)")
            write("\n")
            try await execute(line)
        }
        if !order.target.isEmpty, !isTarget(stageCount) {
            throw BuildError("failed to reach build target \(order.target) in Dockerfile")
        }
        if image.isEmpty { throw BuildError("No image was generated. Is your Dockerfile empty?") }
        let unknown = order.arguments.keys.filter { !used.contains($0) && !Self.isProxy($0) }
            .sorted()
        if !unknown.isEmpty {
            write(
                "[Warning] One or more build-args [\(unknown.joined(separator: " "))] were not consumed\n"
            )
        }
        let (id, names) = (image, order.names)
        output.yield(.image(id))
        write("Successfully built \(short(id))\n")
        for name in names {
            try await change { engine, now throws(EngineError) in
                try engine.tag(id, as: name, at: now)
            }
            write("Successfully tagged \(name)\n")
        }
    }

    /// Returns whether the most recently started stage is the build target.
    private func isTarget(_ count: Int) -> Bool {
        guard count > 0, !order.target.isEmpty else { return false }
        return order.target == "\(count - 1)"
            || stages[order.target.lowercased()] == "#\(count - 1)"
    }

    private func change<Result: Sendable>(
        _ act: @Sendable (inout MachineEngine, WallTime) throws(EngineError) -> Result
    ) async throws(BuildError) -> Result {
        do throws(EngineError) {
            return try await engine.change(act)
        } catch {
            throw BuildError(error)
        }
    }

    // MARK: - Variables

    private static func isProxy(_ name: String) -> Bool { proxies.contains(name.uppercased()) }

    private var words: DockerfileWords {
        let own = ImageSettings.variables(of: config)
        return DockerfileWords(arguments.merging(own) { $1 }, escape: order.escape)
    }

    private mutating func declare(_ text: String) {
        let isGlobal = stageCount == 0
        let scope = DockerfileWords(isGlobal ? global : words.variables, escape: order.escape)
        for word in scope.arguments(text) {
            let name = String(word.prefix { $0 != "=" })
            let usual = word.contains("=") ? String(word.dropFirst(name.count + 1)) : global[name]
            used.insert(name)
            guard let value = order.arguments[name] ?? usual else { continue }
            if isGlobal { global[name] = value } else { arguments[name] = value }
        }
    }

    // MARK: - Instructions

    private mutating func execute(_ line: DockerfileLine) async throws(BuildError) {
        switch line.name {
        case "FROM": try await from(line)
        case "ARG":
            declare(line.text)
            if stageCount > 0 { try await settle("ARG " + line.text) }
        case "RUN": try await run(line)
        case "COPY", "ADD": try await copy(line)
        default:
            let text: String?
            do throws(EngineError) {
                text = try ImageSettings.apply(line, words, to: &config, &hasCommand)
            } catch {
                throw BuildError(error)
            }
            guard let text else { throw BuildError("unknown instruction: \(line.name)") }
            try await settle(text)
        }
    }

    private mutating func from(_ line: DockerfileLine) async throws(BuildError) {
        let scope = DockerfileWords(global, escape: order.escape)
        let parts = scope.arguments(line.text)
        let name = parts.first ?? ""
        guard parts.count == 1 || (parts.count == 3 && parts[1].lowercased() == "as") else {
            throw BuildError("FROM requires either one or three arguments")
        }
        if let platform = line.flags["platform"], !["linux", "linux/amd64"].contains(platform) {
            throw BuildError("no matching manifest for \(platform) in the manifest list entries")
        }
        let base = stages["image of " + name.lowercased()] ?? name
        arguments = [:]
        hasCommand = false
        let number = stageCount
        stageCount += 1
        if parts.count == 3 { stages[parts[2].lowercased()] = "#\(number)" }
        if name == "scratch" {
            image = ""
            config = ContainerForms.config
            write(" ---> \n")
        } else {
            let found = try await find(base)
            image = found.id
            config = found.config.value
            write(" ---> \(short(image))\n")
            let triggers = config["OnBuild"]?.elements.compactMap(\.text) ?? []
            config["OnBuild"] = .null
            if !triggers.isEmpty {
                write(
                    "# Executing \(triggers.count) build trigger\(triggers.count > 1 ? "s" : "")\n"
                )
                let reader: DockerfileReader
                do throws(EngineError) {
                    reader = try DockerfileReader(triggers.joined(separator: "\n"))
                } catch {
                    throw BuildError(error)
                }
                for trigger in reader.lines { try await execute(trigger) }
            }
        }
        noteStage()
    }

    /// Records the stage's image, so that later stages can copy from it by name or number.
    private mutating func noteStage() {
        let number = stageCount - 1
        stages["image of \(number)"] = image
        for (name, mark) in stages where mark == "#\(number)" { stages["image of " + name] = image }
    }

    /// Returns the machine's local image, or else pulls it from skep's catalog of simulated images.
    private func find(_ name: String) async throws(BuildError) -> EngineImage {
        if let image = await engine.reading().images.lookUp(name) { return image }
        guard let host = context.host, ImageReference(name) != nil,
            let info = await HostSession(host).image(named: name)
        else {
            throw BuildError(
                "pull access denied for \(name), repository does not exist or may require "
                    + "'docker login': skep's catalog has no such image"
            )
        }
        let tagged = FamiliarName.tagged(name)
        return try await change { engine, now throws(EngineError) in
            engine.adopt(info, isPull: true, at: now)
            return try engine.images.find(tagged)
        }
    }

    /// Commits a configuration change as a new image.
    private mutating func settle(_ text: String) async throws(BuildError) {
        if image.isEmpty { return try await make("#(nop) " + text, .empty) }
        if try await useCache("#(nop) " + text) { return }
        write(" ---> Running in \(String(StableDigits.text(of: image + text).prefix(12)))\n")
        let directory = text.hasPrefix("WORKDIR ") ? config["WorkingDir"]?.text : nil
        let parent = image
        let files = try await change { engine, now throws(EngineError) in
            var files = try engine.images.find(parent).files
            if let directory, files.entry(at: directory) == nil {
                try? files.makeDirectory(directory, withParents: true, at: now)
            }
            return files
        }
        write(
            "Removing intermediate container \(String(StableDigits.text(of: image + text).prefix(12)))\n"
        )
        try await make("#(nop) " + text, files)
    }

    private mutating func useCache(_ step: String) async throws(BuildError) -> Bool {
        guard usesCache else { return false }
        let key = stepKey(step)
        guard
            let found = await engine.reading().cached(after: image, key, from: order.cacheSources),
            let old = await engine.reading().images[found]
        else {
            // After a cache miss, every later step is rebuilt too.
            usesCache = false
            return false
        }
        image = found
        config = old.config.value
        noteStage()
        write(" ---> Using cache\n")
        write(" ---> \(short(found))\n")
        return true
    }

    /// Returns a step's cache key, which does not include the parent image.
    private func stepKey(_ step: String) -> String {
        let values = arguments.sorted { $0.key < $1.key }.map { "\($0)=\($1)" }
        return values.joined(separator: " ") + "|" + step
    }

    private mutating func make(_ step: String, _ files: FileTree) async throws(BuildError) {
        var request = MachineEngine.Commit()
        request.step = stepKey(step)
        let shell = (config["Shell"]?.elements.compactMap(\.text) ?? ["/bin/sh", "-c"]).joined(
            separator: " "
        )
        request.createdBy = step.hasPrefix("#(nop)") ? "\(shell) \(step)" : step
        let (parent, config, made) = (image, config, request)
        image = try await change { engine, now throws(EngineError) in
            engine.addImage(parent: parent, config: config, files: files, made, at: now)
        }
        noteStage()
        write(" ---> \(short(image))\n")
    }

    // MARK: - Files

    private mutating func copy(_ line: DockerfileLine) async throws(BuildError) {
        let parts = line.list?.map { words.word($0) } ?? words.arguments(line.text)
        guard parts.count > 1, let target = parts.last else {
            throw BuildError(
                "\(line.name) requires at least two arguments, but only one was provided."
            )
        }
        let sources = Array(parts.dropLast())
        if line.name == "ADD", let address = sources.first(where: { $0.contains("://") }) {
            throw BuildError("ADD failed: skep does not download from URLs: \(address)")
        }
        let directory = config["WorkingDir"]?.text ?? ""
        let base = directory.isEmpty ? "/" : directory
        let absolute =
            target.hasPrefix("/") ? target : base + (base.hasSuffix("/") ? "" : "/") + target
        // A dot refers to the directory itself.
        let isDirectory = target.hasSuffix("/") || target == "." || target.hasSuffix("/.")
        var copy = BuildContext.Copy(
            sources: sources,
            target: isDirectory ? absolute + "/" : absolute
        )
        copy.unpacks = line.name == "ADD"
        copy.mode = line.flags["chmod"].flatMap { UInt16($0, radix: 8) }
        var source = order.context.files
        if let stage = line.flags["from"] {
            source = try await find(stages["image of " + stage.lowercased()] ?? stage).files
        }
        if image.isEmpty { try await settle("FROM scratch") }
        let parent = image
        let owner = line.flags["chown"]
        let old = await engine.reading().images[parent]?.files ?? .empty
        if let owner {
            guard let person = old.person(owner) else {
                throw BuildError(
                    "unable to convert uid/gid chown string to host mapping: can't find uid for user \(owner)"
                )
            }
            copy.owner = person.actor
        }
        do throws(EngineError) {
            let sum = String(try copy.sum(of: source), radix: 16)
            let step = "#(nop) \(line.name) file:\(sum) in \(absolute) "
            if try await cached(step) { return }
            var files = old
            try copy.execute(from: source, into: &files, at: await context.now)
            try await made(step, files)
        } catch {
            throw BuildError(error)
        }
    }

    private mutating func cached(_ step: String) async throws(EngineError) -> Bool {
        do throws(BuildError) {
            return try await useCache(step)
        } catch {
            throw EngineError(status: 500, message: error.message)
        }
    }

    private mutating func made(_ step: String, _ files: FileTree) async throws(EngineError) {
        do throws(BuildError) {
            try await make(step, files)
        } catch {
            throw EngineError(status: 500, message: error.message)
        }
    }

    // MARK: - Commands

    private mutating func run(_ line: DockerfileLine) async throws(BuildError) {
        let shell = config["Shell"]?.elements.compactMap(\.text) ?? ["/bin/sh", "-c"]
        let command = line.list ?? shell + [line.text]
        let shown = command.joined(separator: " ")
        if image.isEmpty { try await settle("FROM scratch") }
        if try await useCache(shown) { return }
        let own = ImageSettings.variables(of: config)
        var environment = own.map { "\($0)=\($1)" }.sorted()
        let proxies = order.arguments.filter { Self.isProxy($0.key) }
        for (name, value) in arguments.merging(proxies, uniquingKeysWith: { $1 })
        where own[name] == nil {
            environment.append("\(name)=\(value)")
        }
        let body: JSONValue = [
            "Image": .string(image), "Cmd": JSONValue(command), "Entrypoint": [""],
            "Env": JSONValue(environment), "User": config["User"] ?? "",
            "WorkingDir": config["WorkingDir"] ?? "", "Healthcheck": ["Test": ["NONE"]],
            "HostConfig": [
                "NetworkMode": .string(order.networkMode.isEmpty ? "default" : order.networkMode),
                "ExtraHosts": JSONValue(order.extraHosts),
            ],
        ]
        let id = try await change { engine, now throws(EngineError) in
            try engine.create("", body, at: now).id
        }
        write(" ---> Running in \(id.short)\n")
        let code = try await finish(id)
        guard code == 0 else {
            if order.removesContainers {
                try? await engine.remove(id, isForced: true, withVolumes: true)
            }
            throw BuildError(
                "The command '\(shown)' returned a non-zero code: \(code)",
                code: code
            )
        }
        let files = await engine.reading().containers[id].map { $0.imageFiles } ?? .empty
        if order.removesContainers {
            try? await engine.remove(id, isForced: true, withVolumes: true)
            write("Removing intermediate container \(id.short)\n")
        }
        try await make(shown, files)
    }

    /// Runs a container until it exits and forwards its output.
    private func finish(_ id: ContainerID) async throws(BuildError) -> Int32 {
        let lines = await engine.output(
            of: id,
            showsOld: true,
            follows: true,
            awaitsStart: false
        )
        do throws(EngineError) {
            _ = try await engine.start(id)
        } catch {
            try? await engine.remove(id, isForced: true, withVolumes: true)
            throw BuildError(error)
        }
        for await line in lines {
            let text = String(decoding: line.bytes, as: UTF8.self)
            write(line.isError ? "\u{1B}[91m\(text)\u{1B}[0m" : text)
        }
        if Task.isCancelled { try? await engine.remove(id, isForced: true, withVolumes: true) }
        return await engine.lastExitCode(of: id) ?? 137
    }
}
