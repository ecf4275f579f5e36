import Operations
import Basics
import Cells
import ClusterSession
import Reports
import SwarmModel
import SwarmStore

/// The data, other than swarm objects, that has a raw JSON view.
enum RawText: Hashable, Sendable {
    /// The swarm's settings, with the tokens shown or hidden.
    case swarm(reveals: Bool)
    case event(ClusterEvent)
    case events, operations, aliases

    var noun: String {
        switch self {
        case .swarm: "swarm"
        case .event: "event"
        case .events: "events"
        case .operations: "operations"
        case .aliases: "aliases"
        }
    }
}

/// Generates JSON for data that the console holds.
///
/// The JSON of other objects comes from the engine.
struct RawReader {
    let cluster: ClusterState

    // MARK: - The swarm

    /// Builds the response of `GET /swarm` from the snapshot.
    func swarm() -> JSONValue? {
        let swarm = cluster.store.cluster
        let body = EngineCluster(swarm, epoch: cluster.snapshot.epoch)
        guard var json = try? JSONValue(encoding: body) else { return nil }
        if let tokens = swarm.joinTokens {
            json["JoinTokens"] = [
                "Worker": .string(tokens[.worker]), "Manager": .string(tokens[.manager]),
            ]
        }
        return json
    }

    /// Returns a swarm's JSON with each token shortened to just enough to identify it.
    static func hidingTokens(in text: String) -> String {
        guard let json = try? JSONValue(bytes: Array(text.utf8)),
            let hidden = try? OrderedJSON.indented(hidingTokens(in: json))
        else { return "" }
        return hidden
    }

    /// Shortens every string that looks like a token or unlock key, in any field.
    static func hidingTokens(in value: JSONValue) -> JSONValue {
        switch value {
        case .string(let text) where text.hasPrefix("SWMTKN-") || text.hasPrefix("SWMKEY-"):
            .string(SwarmSettingsText.shortened(text))
        case .array(let elements): .array(elements.map { hidingTokens(in: $0) })
        case .object(let members):
            .object(
                members.map { .init(key: $0.key, value: hidingTokens(in: $0.value)) }
            )
        default: value
        }
    }

    /// Returns the engine's own text if it has no credentials.
    static func hidingCredentials(in text: String) -> String {
        guard let json = try? JSONValue(bytes: Array(text.utf8)) else {
            return MaskedText(text).string
        }
        var mask = CredentialMask()
        let masked = mask.json(json)
        return masked == json ? text : (try? OrderedJSON.indented(masked)) ?? ""
    }

    // MARK: - Containers

    /// Returns the known fields of a standalone container.
    func container(_ container: StandaloneContainerInfo) -> JSONValue {
        let wall = { cluster.snapshot.wallTime(of: $0).rfc3339 }
        return [
            "Id": .string(container.id.description), "Name": .string(container.name),
            "Node": .string(cluster.nodeName(container.node).string),
            "Image": .string(container.image), "Command": JSONValue(container.command),
            "State": .string(container.state), "ExitCode": JSONValue(container.exitCode),
            "Health": .string(container.health),
            "Created": .string(wall(container.createdAt)),
            "Since": container.since.map { .string(wall($0)) } ?? .null,
            "Addresses": JSONValue(container.addresses), "Ports": JSONValue(container.ports),
        ]
    }

    // MARK: - Images

    /// Returns the services that use an image, and the tasks and nodes that run it.
    ///
    /// O(tasks of the services that use the image).
    func image(_ image: ImageSummary) -> JSONValue {
        let tasks = image.services.flatMap { cluster.store.tasks(of: $0.id) }
            .filter { $0.isLive && $0.image == image.reference }
        var nodes: [NodeID] = []
        var seen: Set<NodeID> = []
        for node in tasks.compactMap(\.nodeID) where seen.insert(node).inserted {
            nodes.append(node)
        }
        let order = nodes.map { (cluster.nodeName($0).string, $0.description) }.sorted { $0 < $1 }
        return [
            "Reference": .string(image.reference),
            "Repository": .string(image.parts.repository),
            "Tag": .string(image.parts.tag),
            "Digest": .string(image.parts.digest),
            "Services": .array(
                image.services.map {
                    [
                        "ID": .string($0.id.description), "Name": .string($0.name),
                        "Stack": $0.stack.map { .string($0) } ?? .null,
                    ]
                }
            ),
            "Tasks": .array(
                tasks.map {
                    [
                        "ID": .string($0.id.description),
                        "Name": .string(cluster.slotName(of: $0).string),
                        "NodeID": .string($0.nodeID?.description ?? ""),
                        "State": .string($0.state.word),
                    ]
                }
            ),
            "Nodes": .array(order.map { ["ID": .string($0.1), "Hostname": .string($0.0)] }),
        ]
    }

    // MARK: - Console data

    /// Returns the operations sent to the cluster, oldest first.
    static func operations(_ operations: [Operation]) -> JSONValue {
        .array(operations.map(operation))
    }

    private static func operation(_ operation: Operation) -> JSONValue {
        let (outcome, text): (String, SafeText) =
            switch operation.state {
            case .pending: ("pending", "")
            case .done(let text): ("done", text)
            case .failed(let text): ("refused", text)
            }
        return [
            "Time": .string(operation.at.rfc3339),
            "Title": .string(operation.title.string),
            "Origin": .string(operation.origin.string),
            "Subject": .string(operation.subject.string),
            "Docker": .string(operation.docker.string),
            "Outcome": .string(outcome),
            "Message": .string(text.string),
            "Finished": operation.finishedAt.map { .string($0.rfc3339) } ?? .null,
        ]
    }

    /// Returns the user's aliases with their command lines, and the built-in aliases with their
    /// commands.
    static func aliases(_ own: [CommandAlias]) -> JSONValue {
        var builtIn: [JSONValue.Member] = []
        for command in CommandRegistry.all {
            builtIn += command.aliases.map { .init(key: $0, value: .string(command.name)) }
        }
        return [
            "Own": .object(own.map { .init(key: $0.name, value: .string($0.line)) }),
            "BuiltIn": .object(builtIn),
        ]
    }
}

extension RawReader {
    /// Formats a value as indented lines, as `docker inspect` does.
    static func lines(_ value: JSONValue) -> [Line] {
        lines((try? OrderedJSON.indented(value)) ?? "")
    }

    /// Formats a value on a single line.
    static func line(_ value: JSONValue) -> Line {
        Line((try? OrderedJSON.compact(value)) ?? "")
    }

    /// Splits JSON text into lines and highlights the keys.
    static func lines(_ text: String) -> [Line] {
        text.split(separator: "\n", omittingEmptySubsequences: false)
            .map { JSONLine.line(String($0)) }
    }
}
