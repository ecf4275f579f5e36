package import ClusterSession
import Localization
import Operations
package import SwarmModel
import SwarmStore

/// The registry credentials with which the nodes pull the image of an earlier release.
///
/// They are part of a service's spec, so Swarm's own rollback restores those of the previous spec.
/// The Engine API never returns them, so skep cannot test them.
///
/// - Source: swarmkit `manager/controlapi/service.go`, `UpdateService`; moby
///   `daemon/cluster/services.go`, `UpdateService`.
package enum RollbackLogin: Sendable {
    case notNeeded
    /// The user's login works, and is sent.
    case sent
    /// The service keeps its stored credentials, because the user did not ask to send a login.
    case stored
    /// The service keeps its stored credentials, because the user's login does not work.
    case rejected

    package init(for spec: ServiceSpec, sendsLogin: Bool, in session: any ClusterSession) async {
        guard let image = ImageReference(spec.task.container.image) else {
            self = .notNeeded
            return
        }
        if await session.snapshot().source.isSimulated {
            self = .notNeeded
        } else if sendsLogin {
            self = await session.isDenied(image, withLogin: true) ? .rejected : .sent
        } else if image.domain == ImageReference.hub, image.digest == nil {
            // Docker Hub also denies access to an image that was only built on the nodes.
            self = .notNeeded
        } else {
            self = await session.isDenied(image, withLogin: false) ? .stored : .notNeeded
        }
    }

    package func warning(for spec: ServiceSpec) -> String? {
        let image = ImageMessages.short(spec.task.container.image)
        let update = "docker service update --with-registry-auth \(spec.name)"
        switch self {
        case .notNeeded, .sent: return nil
        case .stored:
            return
                "\(spec.name): \(image) needs registry credentials, and the service's may be missing or expired. "
                + "To send yours, roll back with --with-registry-auth, or afterward run \(update)."
        case .rejected:
            return
                "\(spec.name): your registry credentials cannot pull \(image), so skep does not send them. "
                + "Run docker login, and then \(update)."
        }
    }

    /// Returns an update in place of Swarm's own rollback, which would restore older credentials.
    func keepingCredentials(in command: ClusterCommand, store: Store) -> ClusterCommand {
        guard self != .notNeeded, case .rollbackService(let id, let version) = command,
            let service = store.service(id), let previous = service.previousSpec,
            previous.marker == nil
        else { return command }
        // The current credentials are useless for another registry.
        let registries = [service.spec, previous].map {
            ImageReference($0.task.container.image)?.domain
        }
        guard self == .sent || registries[0] == registries[1] else { return command }
        return .updateService(id, version: version, spec: previous.asRollbackUpdate)
    }
}
