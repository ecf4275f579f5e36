import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// A registry-related flag of `docker service update`.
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
    /// Returns the change with the given flags attached, in Docker's order.
    func with(_ flags: Set<String>) -> Change {
        let flags = ServiceFlag.allCases.filter { flags.contains($0.rawValue) }
        return flags.isEmpty ? self : .flagged(self, flags)
    }
}

extension DialogBuilder {
    /// Whether service images come from real registries.
    var hasRegistries: Bool { !cluster.snapshot.source.isSimulated }

    /// Builds the dialog for a change with flags.
    ///
    /// A simulated cluster accepts the flags but ignores them.
    func flaggedContents(_ change: Change, _ flags: [ServiceFlag], input: String) -> DialogContent {
        var contents = contents(of: change, input: input)
        if case .scale(let id) = change, let service = store.service(id) {
            // `docker service scale` does not accept these flags, so show `docker service update`
            // instead.
            contents.docker = "docker service update --replicas \(input) \(service.name)"
        }
        let message = flags.map(\.rawValue).joined(separator: " ")
        contents.docker = contents.docker.inserting(
            flags.map(\.rawValue),
            after: "docker service update "
        )
        guard contents.rejection == nil, contents.action != nil else { return contents }
        guard hasRegistries else {
            contents.addLine(
                "A simulated cluster uses no registry, so \(message) has no effect.",
                .dim
            )
            return contents
        }
        for flag in flags { flag.apply(to: &contents.options) }
        if flags.contains(.withRegistryAuth) {
            contents.addLine(
                "Your credentials for the image's registry are sent to the nodes.",
                .dim
            )
        }
        return contents
    }
}
