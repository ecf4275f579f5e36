import Basics
import SwarmModel
import SwarmStore

/// Identifies a swarm object by kind and name, as a register for the linearizability check.
struct Register: Hashable, Comparable {
    enum Kind: Int { case service, node, network, secret, config, cluster }

    let kind: Kind
    let name: String

    static func < (one: Self, other: Self) -> Bool {
        (one.kind.rawValue, one.name) < (other.kind.rawValue, other.name)
    }
}

/// The part of an object that only clients change.
enum RegisterContent: Hashable {
    case service(TaskSpec, ServiceMode)
    case node(NodeSpec)
    case network(NetworkSpec)
    case secret(SecretSpec)
    case config(ConfigSpec)
    case cluster(ClusterSpec)
}

/// The result of reading an object once.
struct RegisterReading {
    let id: String
    let version: UInt64
    let content: RegisterContent
    /// Whether the update status reports a rollback.
    var isRolledBack = false
    /// Whether the service has no previous spec.
    ///
    /// - Source: UPD-35, UPD-61.
    var hasNoPrevious = false

    init(id: String, version: UInt64, content: RegisterContent) {
        self.id = id
        self.version = version
        self.content = content
    }

    init(_ service: Service) {
        self.init(
            id: service.id.description,
            version: service.meta.version,
            content: .service(service.spec.task, service.spec.mode)
        )
        hasNoPrevious = service.previousSpec == nil
        switch service.updateStatus?.state {
        case .rollbackStarted, .rollbackPaused, .rollbackCompleted: isRolledBack = true
        case nil, .updating, .paused, .completed: break
        }
    }

    /// Returns a reading of every object in the store.
    static func all(in store: Store) -> [(Register, RegisterReading)] {
        func read(
            _ kind: Register.Kind,
            _ name: String,
            _ id: some CustomStringConvertible,
            _ meta: ObjectMeta,
            _ content: RegisterContent
        ) -> (Register, RegisterReading) {
            (
                Register(kind: kind, name: name),
                RegisterReading(id: id.description, version: meta.version, content: content)
            )
        }
        var all: [(Register, RegisterReading)] = store.services.map {
            (Register(kind: .service, name: $0.name), RegisterReading($0))
        }
        all += store.nodes.map { read(.node, $0.id.description, $0.id, $0.meta, .node($0.spec)) }
        all += store.networks.map { read(.network, $0.name, $0.id, $0.meta, .network($0.spec)) }
        all += store.secrets.map { read(.secret, $0.name, $0.id, $0.meta, .secret($0.spec)) }
        all += store.configs.map { read(.config, $0.name, $0.id, $0.meta, .config($0.spec)) }
        let cluster = store.cluster
        return all + [read(.cluster, "", cluster.id, cluster.meta, .cluster(cluster.spec))]
    }
}

/// The effect that a request would have on one object.
struct RegisterWrite {
    enum Kind {
        case create
        /// A compare-and-swap on the given version.
        case update(from: UInt64)
        case remove
    }

    let register: Register
    let kind: Kind
    /// The content to write.
    ///
    /// `nil` means that the content is not known in advance: it may be any earlier content of the
    /// object, or content that the cluster derives.
    var content: RegisterContent?
    /// The object's ID, if the client knows it.
    var id: String?
    /// A lower bound on the object's version when the request was sent.
    var floor: UInt64 = 0

    /// The version that the write expects, or `nil` if it does not compare versions.
    var base: UInt64? {
        if case .update(let base) = kind { base } else { nil }
    }
}

extension RegisterWrite {
    /// Creates the write for a command, or returns `nil` if the command writes no object that the
    /// linearizability check tracks.
    ///
    /// - Parameters:
    ///   - command: The requested command.
    ///   - name: Looks up an object's register by ID.
    init?(_ command: ClusterCommand, name: (String) -> Register?) {
        func known(_ id: String, _ kind: Kind, _ content: RegisterContent? = nil) -> Self? {
            name(id).map { Self(register: $0, kind: kind, content: content, id: id) }
        }
        func new(_ kind: Register.Kind, _ name: String, _ content: RegisterContent) -> Self {
            Self(register: Register(kind: kind, name: name), kind: .create, content: content)
        }
        let write: Self? =
            switch command {
            case .createService(let spec):
                new(.service, spec.name, .service(spec.task, spec.mode))
            case .updateService(let id, let version, let spec):
                known(id.description, .update(from: version), .service(spec.task, spec.mode))
            case .rollbackService(let id, let version):
                known(id.description, .update(from: version))
            case .removeService(let id): known(id.description, .remove)
            case .updateNode(let id, let version, let spec):
                known(id.description, .update(from: version), .node(spec))
            case .removeNode(let id, _): known(id.description, .remove)
            case .createNetwork(let spec): new(.network, spec.name, .network(spec))
            case .removeNetwork(let id): known(id.description, .remove)
            case .createSecret(let spec): new(.secret, spec.name, .secret(spec))
            case .removeSecret(let id): known(id.description, .remove)
            case .createConfig(let spec): new(.config, spec.name, .config(spec))
            case .updateConfig(let id, let version, _):
                known(id.description, .update(from: version))
            case .removeConfig(let id): known(id.description, .remove)
            case .updateCluster(let version, let spec):
                Self(
                    register: Register(kind: .cluster, name: ""),
                    kind: .update(from: version),
                    content: .cluster(spec)
                )
            default: nil
            }
        guard let write else { return nil }
        self = write
    }
}
