import Cells
import ClusterSession
import SwarmModel
import SwarmStore

/// A flag of `docker service update` about an image's registry.
enum ServiceFlag: String, Hashable, Sendable, CaseIterable {
    case withRegistryAuth = "--with-registry-auth"
    case noResolveImage = "--no-resolve-image"

    func apply(to options: inout RequestOptions) {
        switch self {
        case .withRegistryAuth: options.sendsRegistryAuth = true
        case .noResolveImage: options.resolvesImage = false
        }
    }
}

extension Change {
    /// The change with the flags that were typed, in docker's order.
    func with(_ flags: Set<String>) -> Change {
        let flags = ServiceFlag.allCases.filter { flags.contains($0.rawValue) }
        return flags.isEmpty ? self : .flagged(self, flags)
    }
}

extension DialogBuilder {
    /// Whether services' images come from registries.
    var hasRegistries: Bool { !cluster.snapshot.source.isSimulated }

    /// What a box says of a change with flags; a simulated cluster takes them, and they do nothing.
    func flaggedContents(_ change: Change, _ flags: [ServiceFlag], input: String) -> DialogContent {
        var contents = contents(of: change, input: input)
        if case .scale(let id) = change, let service = store.service(id) {
            // docker service scale has no flags.
            contents.docker = "docker service update --replicas \(input) \(service.name)"
        }
        let words = flags.map(\.rawValue).joined(separator: " ")
        contents.docker = contents.docker.inserting(
            flags.map(\.rawValue),
            after: "docker service update "
        )
        guard contents.refusal == nil, contents.action != nil else { return contents }
        guard hasRegistries else {
            contents.say("No registry is asked here: \(words) does nothing.", .dim)
            return contents
        }
        for flag in flags { flag.apply(to: &contents.options) }
        if flags.contains(.withRegistryAuth) {
            contents.say("Nodes get your credentials for the image's registry.", .dim)
        }
        return contents
    }
}
