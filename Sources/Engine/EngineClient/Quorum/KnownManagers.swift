import Basics
import FoundationEssentials
import SwarmModel
import SwarmStore

/// The managers that an engine last listed, cached between runs.
///
/// A manager without a leader reports no hostnames, and during an election not even addresses.
struct KnownManagers: Hashable, Codable, Sendable {
    struct Member: Hashable, Codable, Sendable {
        let id: String
        let address: String
        let hostname: String
    }

    /// The ID of the ingress network, which an engine can inspect without waiting for a leader.
    private(set) var ingress: String?
    private(set) var managers: [Member] = []

    init(in store: Store) {
        ingress = store.networks.first { $0.spec.ingress }?.id.description
        managers = store.nodes.compactMap { node in
            node.manager.map {
                Member(id: "\(node.id)", address: $0.address, hostname: node.displayName)
            }
        }
    }

    /// Reads the cache, which is empty if the file is missing or invalid.
    init(cachedFor target: EngineTarget) {
        if let cached = UserCache.read(Self.self, from: Self.file(for: target)) { self = cached }
    }

    func cache(for target: EngineTarget) { UserCache.write(self, to: Self.file(for: target)) }

    private static func file(for target: EngineTarget) -> URL? {
        let name = percentEncoded("\(target.address)")
        return UserCache.file("managers/\(name).json", in: target.environment)
    }
}
