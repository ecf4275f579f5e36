import Foundation
import ProgramKit

/// A password-protected registry on the loopback interface of every machine in a lab.
///
/// Each machine runs its own server with the same images. An image therefore has one name
/// everywhere, and engines can use plain HTTP without extra configuration.
struct PrivateRegistry {
    /// The missing prerequisites, or `nil` if the registry can run here.
    static let obstacle: String? = {
        let missing = ["docker-registry", "htpasswd"].filter { Installed.path(of: $0) == nil }
        return missing.isEmpty ? nil : "not installed: \(missing.joined(separator: ", "))"
    }()

    static let host = "127.0.0.1:5000"

    private let machines: [RealMachine]
    private let directory: ScratchDirectory

    /// Starts the servers, which exit with their machines.
    static func start(on machines: [RealMachine]) async throws -> PrivateRegistry {
        let registry = PrivateRegistry(
            machines: machines,
            directory: try ScratchDirectory("registry")
        )
        let path = registry.directory.path
        let configuration = """
            version: 0.1
            storage: {filesystem: {rootdirectory: \(path)/images}}
            http: {addr: "\(host)"}
            auth: {htpasswd: {realm: test, path: \(path)/passwords}}
            """
        try configuration.write(toFile: path + "/config.yml", atomically: true, encoding: .utf8)
        try await registry.accept(password: "s3cret")
        for machine in machines { try await registry.open(machine) }
        return registry
    }

    private func open(_ machine: RealMachine) async throws {
        let path = "\(directory.path)/\(machine.number)"
        let response = try await machine.run(
            """
            setsid docker-registry serve \(directory.path)/config.yml >\(path).log 2>&1 </dev/null &
            echo $! >\(path).pid
            for try in $(seq 300); do
              bash -c 'exec 3<>/dev/tcp/\(Self.host.replacing(":", with: "/"))' 2>/dev/null && exit 0
              sleep 0.1
            done
            cat \(path).log; exit 1
            """
        )
        guard response.code == 0 else {
            throw LabError(text: "cannot start the registry: \(response.text)")
        }
    }

    /// Replaces the valid password, as a token expires.
    ///
    /// The servers reread the file when it changes.
    func accept(password: String) async throws {
        try await succeed("htpasswd -nbB ann \(password) >\(directory.path)/passwords")
    }

    /// Kills one machine's registry server.
    func close(_ machine: RealMachine) async throws {
        _ = try await machine.run("kill -9 $(cat \(directory.path)/\(machine.number).pid)")
    }

    /// Returns an environment whose Docker configuration has a password for the registry.
    func home(password: String) throws -> [String: String] {
        let path = "\(directory.path)/home-\(password)"
        try FileManager.default.createDirectory(
            atPath: path + "/.docker",
            withIntermediateDirectories: true
        )
        let login = Data("ann:\(password)".utf8).base64EncodedString()
        try #"{"auths":{"\#(Self.host)":{"auth":"\#(login)"}}}"#
            .write(toFile: path + "/.docker/config.json", atomically: true, encoding: .utf8)
        return Lab.environment.merging(["HOME": path]) { $1 }
    }

    /// Pushes one of the lab's images to the registry under another name.
    ///
    /// - Returns: The name with its digest.
    func push(_ image: String, as name: String) async throws -> String {
        let engine = "docker -H unix://\(machines[0].socket)"
        try await succeed("\(engine) tag \(image) \(name) && \(engine) push -q \(name)")
        let digests = try await succeed(
            "\(engine) image inspect -f '{{join .RepoDigests \"\\n\"}}' \(name)"
        )
        let repository = name.prefix(upTo: name.lastIndex(of: ":") ?? name.endIndex)
        guard let digest = digests.split(separator: "\n").first(where: { $0.hasPrefix(repository) })
        else { throw LabError(text: "no digest found for \(name): \(digests)") }
        return name + digest.dropFirst(repository.count)
    }

    @discardableResult
    func succeed(_ line: String) async throws -> String {
        let response = try await ShellRun.run(line, environment: try home(password: "s3cret"))
        guard response.code == 0 else { throw LabError(text: "\(line): \(response.text)") }
        return response.text
    }
}
