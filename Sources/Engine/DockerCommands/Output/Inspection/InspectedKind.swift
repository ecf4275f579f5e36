import Machines
import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// The object types that Docker can inspect, in the order that it searches them for a name.
///
/// - Source: docker/cli `cli/command/system/inspect.go`: `inspectAll`.
enum InspectedKind: String, CaseIterable {
    case container, image, network, volume, service, task, node, secret, config

    /// Returns whether a command is an inspect command.
    static func isFor(_ line: Invocation) -> Bool {
        line.command == ["inspect"]
            || line.command.count == 2 && line.command[1] == "inspect"
                && Self(rawValue: line.command[0]) != nil
    }

    /// Returns the object types that `--type` selects.
    ///
    /// - Throws: An error if the type is unknown.
    static func kinds(typed word: String?) throws(DockerCommandError) -> [InspectedKind] {
        guard let word else { return allCases }
        if let kind = Self(rawValue: word) { return [kind] }
        if word == "plugin" { return [] }
        let all = (allCases.map(\.rawValue) + ["plugin"]).sorted().map(goQuoted)
        let start = word.isEmpty ? "type is empty" : "unknown type: \(goQuoted(word))"
        throw DockerCommandError("\(start): must be one of \(all.joined(separator: ", "))")
    }

    /// The Go type that templates receive.
    var type: GoType {
        switch self {
        case .service: .structure("swarm.Service")
        case .node: .structure("swarm.Node")
        case .config: .structure("swarm.Config")
        case .secret: .structure("swarm.Secret")
        case .network: .structure("network.Inspect")
        case .volume: .structure("volume.Volume")
        case .container, .image, .task: .any
        }
    }

    /// Whether Docker keeps the engine's raw JSON in addition to the decoded object.
    ///
    /// The raw JSON is then printed, and is the fallback for a template that fails on the decoded
    /// object.
    var keepsText: Bool {
        switch self {
        case .config, .secret, .network, .container, .image, .task: true
        case .service, .node, .volume: false
        }
    }

    /// Whether any engine can inspect this type, not only a manager.
    var isOfMachine: Bool {
        switch self {
        case .network, .volume, .container, .image: true
        case .service, .node, .config, .secret, .task: false
        }
    }

    /// The exit code for a template that cannot be parsed.
    var templateStatus: Int32 {
        switch self {
        case .network, .volume, .container, .image, .task: 64
        case .service, .node, .config, .secret: 1
        }
    }
}

extension InspectedKind {
    /// Returns Docker's error for a name that matches no object.
    func failure(missing name: String) -> DockerCommandError {
        switch self {
        case .service: DockerCommandError("Error: no such service: \(name)")
        case .volume: DockerCommandError(fromDaemon: .noVolume(name))
        case .container: DockerCommandError(fromDaemon: .noContainer(name))
        case .image:
            DockerCommandError(
                "Error response from daemon: no such image: \(name): No such image: "
                    + (ImageReference(name)?.tagged ?? name)
            )
        default: DockerCommandError(fromDaemon: .notFound(rawValue, name))
        }
    }
}

/// The lookup result for one name passed to `inspect`.
struct InspectedObject {
    enum Finding {
        case object(ObjectReference, name: String)
        /// The JSON of an object that is not swarm state, such as a container or an engine's
        /// predefined network.
        case text(JSONValue)
        case missing(DockerCommandError)
    }

    var kind: InspectedKind
    var finding: Finding

    var isMissing: Bool { if case .missing = finding { true } else { false } }
}

extension ObjectFinder {
    /// Returns the first object with that name among the given types.
    func inspected(_ name: String, amongst kinds: [InspectedKind]) -> InspectedObject {
        if let only = kinds.first, kinds.count == 1 {
            var found = inspected(name, only)
            if only == .service, case .missing = found {
                found = .missing(DockerCommandError(fromDaemon: .notFound("service", name)))
            }
            return InspectedObject(kind: only, finding: found)
        }
        for kind in kinds {
            let found = InspectedObject(kind: kind, finding: inspected(name, kind))
            if !found.isMissing { return found }
        }
        let failure =
            kinds.isEmpty
            ? DockerCommandError("Error response from daemon: plugin \(goQuoted(name)) not found")
            : DockerCommandError("Error: No such object: \(name)")
        return InspectedObject(kind: .service, finding: .missing(failure))
    }

    /// Looks up a name as the queried engine would.
    func inspected(_ name: String, _ kind: InspectedKind) -> InspectedObject.Finding {
        if name.allSatisfy(\.isWhitespace) {
            return .missing(
                DockerCommandError("invalid \(kind.rawValue) name or ID: value is empty")
            )
        }
        do throws(EngineError) {
            if !kind.isOfMachine { try engine.requireManager() }
            return try find(name, kind)
        } catch  where error.status == 404 {
            return .missing(kind.failure(missing: name))
        } catch {
            return .missing(DockerCommandError(fromDaemon: error))
        }
    }

    private func find(
        _ name: String,
        _ kind: InspectedKind
    ) throws(EngineError) -> InspectedObject.Finding {
        switch kind {
        case .service: return .object(.service(try lookup.service(name).id), name: name)
        case .node: return .object(.node(try node(name).id), name: name)
        case .config: return .object(.config(try lookup.config(name).id), name: name)
        case .secret: return .object(.secret(try lookup.secret(name).id), name: name)
        case .volume:
            let volume = try volume(name)
            return .object(.volume(name: volume.name, node: volume.node), name: name)
        case .container:
            let container = try TaskContainer.named(name, by: engine)
            return .text(ContainerInspection(container: container, engine: engine).json)
        case .image:
            guard let image = ImageList(engine: engine).image(named: name) else {
                throw .notFound("image", name)
            }
            return .text(image.inspection)
        case .task:
            guard let id = TaskID(name), engine.store.task(id) != nil else {
                throw .notFound("task", name)
            }
            return .object(.task(id), name: name)
        case .network:
            if let own = ownNetwork(name) { return .text(own) }
            return .object(.network(try lookup.network(name).id), name: name)
        }
    }

    private func ownNetwork(_ name: String) -> JSONValue? {
        guard engine.snapshot.source.isSimulated, let machine = engine.member?.displayName else {
            return nil
        }
        let all = PredefinedNetwork.all(on: machine)
        let found = all.first { $0.name == name } ?? all.first { $0.id.hasPrefix(name) }
        return found?.json(created: engine.snapshot.epoch.rfc3339)
    }
}
