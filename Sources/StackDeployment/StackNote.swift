import ClusterSession
import Compose
import SwarmModel

/// The result of looking up one of a stack's images in its registry.
package enum StackNote: Hashable, Sendable {
    /// The tag points to a different image than at the service's last deployment.
    case moved(String)
    /// The registry lookup failed.
    ///
    /// Carries Docker's warning.
    case unknown(String)
}

extension StackSteps {
    /// The warnings from registry lookups, such as a tag that has moved, at most one per image.
    var notes: [StackNote] {
        request.facts.images.sorted { $0.key < $1.key }.compactMap { image, answer in
            switch answer {
            case .unknown(let warning): return .unknown(warning)
            case .unregistered: return nil
            case .resolved(let resolved):
                let isMoved = StackContents(of: name.text, in: store).services.contains { service in
                    let old = service.spec.task.container.image
                    return old.hasPrefix(image + "@") && old != resolved.reference
                }
                return isMoved ? .moved(image) : nil
            }
        }
    }
}
