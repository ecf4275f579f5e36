package import Basics
import ContainerShell
package import SwarmModel

// `docker create`.
extension MachineEngine {
    /// The result of creating a container.
    package struct Creation: Sendable {
        package let id: ContainerID
        package var warnings: [String]
    }

    private static let logDrivers = EnginePlugin.builtInLogDrivers + ["none"]
    private static let leastMemory: Int64 = 6 * 1_048_576

    /// Creates a container without starting it.
    ///
    /// - Parameters:
    ///   - name: the container's name, or an empty string to generate one.
    ///   - body: the body of `POST /containers/create`.
    ///   - now: the current time.
    /// - Returns: the container's ID and any warnings for the client.
    /// - Throws: Docker's errors: 404 for a missing image, 409 for a name in use, 400 for an
    ///   invalid configuration.
    package mutating func create(
        _ name: String,
        _ body: JSONValue,
        at now: WallTime
    ) throws(EngineError) -> Creation {
        guard !body.members.isEmpty else {
            throw .wrong("config cannot be empty in order to create a container")
        }
        let desired = StoredJSON(body["HostConfig"] ?? [:])
        try Self.check(desired)
        let image = try images.find(body["Image"]?.text ?? "")
        let own = JSONValue.object(
            body.members.filter {
                !["hostconfig", "networkingconfig"].contains($0.key.lowercased())
            }
        )
        var config = StoredJSON(ContainerForms.merged(own, into: image.config.value))
        guard !(config.texts("Entrypoint") + config.texts("Cmd")).isEmpty else {
            throw .wrong("no command specified")
        }
        let name = try freeName(name)
        let id = ContainerID(using: &random)
        var host = StoredJSON(desired.value.filling(ContainerForms.host))
        if host["LogConfig"]?["Type"]?.text ?? "" == "" {
            host["LogConfig"] = [
                "Type": "json-file", "Config": host["LogConfig"]?["Config"] ?? [:],
            ]
        }
        if host["LogConfig"]?["Config"] ?? .null == .null {
            host.value["LogConfig"]?["Config"] = [:]
        }
        if host["RestartPolicy"]?["Name"]?.text ?? "" == "" {
            host["RestartPolicy"] = ["Name": "no", "MaximumRetryCount": 0]
        }
        if config.text("Hostname").isEmpty, host.text("UTSMode") != "host" {
            config["Hostname"] = .string(host.text("NetworkMode") == "host" ? machine : id.short)
        }
        var container = StandaloneContainer(
            id: id,
            name: name,
            createdAt: now,
            imageID: image.id,
            config: config,
            host: host,
            files: image.files,
            base: image.files
        )
        container.endpoints = try endpoints(of: container, body["NetworkingConfig"])
        var warnings: [String] = []
        container.mounts = try mounts(of: container, &warnings, at: now)
        container.files = try prepared(container, at: now)
        containers[id] = container
        report("create", of: container, at: now)
        return Creation(id: id, warnings: warnings)
    }

    private static func check(_ host: StoredJSON) throws(EngineError) {
        try StandaloneRestartPolicy.check(host["RestartPolicy"])
        let memory = host.number("Memory")
        if memory != 0, memory < leastMemory { throw .wrong("Minimum memory limit allowed is 6MB") }
        let policy = host["RestartPolicy"]?["Name"]?.text ?? ""
        if host.flag("AutoRemove"), !["", "no"].contains(policy) {
            throw .wrong("can't create 'AutoRemove' container with restart policy")
        }
        let driver = host["LogConfig"]?["Type"]?.text ?? ""
        guard driver.isEmpty || logDrivers.contains(driver) else {
            throw .wrong("logger: no log driver named '\(driver)' is registered")
        }
        let runtime = host.text("Runtime")
        guard ["", "simulated", "runc"].contains(runtime) else {
            throw .wrong("unknown or invalid runtime name: \(runtime)")
        }
        let isolation = host.text("Isolation")
        guard ["", "default"].contains(isolation) else {
            throw .wrong("invalid isolation '\(isolation)' on linux")
        }
    }

    /// Returns the container name without a leading slash, generating one if it is empty.
    ///
    /// Throws if the name is invalid or in use.
    func freeName(_ requested: String) throws(EngineError) -> String {
        let name = requested.hasPrefix("/") ? String(requested.dropFirst()) : requested
        var random = random
        if name.isEmpty {
            return ContainerNames.next(
                using: &random,
                taken: Set(containers.values.map(\.name))
            )
        }
        guard ContainerNames.isName(name) else {
            throw .wrong(
                "Invalid container name (\(requested)), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed"
            )
        }
        if let other = containers.values.first(where: { $0.name == name }) {
            throw .conflict(
                "Conflict. The container name \"/\(name)\" is already in use by container "
                    + "\"\(other.id)\". You have to remove (or rename) that container to be able to "
                    + "reuse that name."
            )
        }
        return name
    }

    /// Returns a new container's files, which are the image's files plus the working directory.
    private func prepared(
        _ container: StandaloneContainer,
        at now: WallTime
    ) throws(EngineError) -> FileTree {
        var files = container.files
        let directory = container.config.text("WorkingDir")
        if !directory.isEmpty, files.entry(at: directory) == nil {
            do throws(FileError) {
                try files.makeDirectory(directory, withParents: true, at: now)
            } catch {
                throw .wrong("the working directory '\(directory)' is invalid: \(error.message)")
            }
        }
        return files
    }
}
