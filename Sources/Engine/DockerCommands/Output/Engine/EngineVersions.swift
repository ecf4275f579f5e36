import ClusterSession
import SwarmModel

/// Implements `docker version`, with skep's version as the client version.
struct EngineVersions {
    /// The newest and oldest Engine API versions that skep supports as a server and as a client.
    private static let apiVersions = (newest: "1.55", oldest: "1.24")

    let engine: TargetEngineState
    private var isSimulated: Bool { engine.snapshot.source.isSimulated }

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let format = line.value("format") ?? ""
        guard !format.isEmpty else { return ShellRun.Outcome(output: text) }
        return try EngineFormat(format, type: "system.versionInfo", name: "version").output(json)
    }

    private var platform: String {
        isSimulated ? engine.snapshot.simulationPlatform : ""
    }

    private var system: (os: String, architecture: String) {
        let platform = engine.member?.description.platform ?? Platform()
        let names = ["x86_64": "amd64", "aarch64": "arm64"]
        return (platform.os, names[platform.architecture] ?? platform.architecture)
    }

    private var json: JSONValue {
        let details: JSONValue = [
            "ApiVersion": .string(Self.apiVersions.newest),
            "Arch": .string(system.architecture),
            "MinAPIVersion": .string(Self.apiVersions.oldest),
            "Os": .string(system.os),
        ]
        return [
            "Client": [
                "Platform": ["Name": "skep"],
                "Version": .string(engine.version),
                "ApiVersion": .string(Self.apiVersions.newest),
                "DefaultAPIVersion": .string(Self.apiVersions.newest),
                "Context": .string(engine.snapshot.source.name),
            ],
            "Server": [
                "Platform": ["Name": .string(platform)],
                "Components": [
                    [
                        "Name": "Engine", "Version": .string(engine.serverVersion),
                        "Details": details,
                    ]
                ],
                "Version": .string(engine.serverVersion),
                "ApiVersion": .string(Self.apiVersions.newest),
                "MinAPIVersion": .string(Self.apiVersions.oldest),
                "Os": .string(system.os),
                "Arch": .string(system.architecture),
            ],
        ]
    }

    private var text: String {
        let versions = Self.apiVersions
        var lines = [
            "Client: skep", " Version:\t\(engine.version)", " API version:\t\(versions.newest)",
            " Context:\t\(engine.snapshot.source.name)", "",
            "Server:" + (platform.isEmpty ? "" : " " + platform), " Engine:",
            "  Version:\t\(engine.serverVersion)",
        ]
        if isSimulated {
            lines.append("  API version:\t\(versions.newest) (minimum version \(versions.oldest))")
        }
        lines.append("  OS/Arch:\t\(system.os)/\(system.architecture)")
        return Tabulated.text(lines.joined(separator: "\n") + "\n", minimum: 20, gap: 1)
    }
}
