import Basics
import ClusterSession
import Compose
import Localization
package import Operations
import SwarmModel

/// A warning about a stack that does not prevent its deployment.
package enum StackNote: Hashable, Sendable {
    /// The tag points to a different image than at the service's last deployment.
    case moved(String)
    /// The registry lookup failed for at least one image.
    ///
    /// Carries the warning.
    case unknown(String)
    case wave(Int, services: [String])
    case canary(service: String, steps: String)
    /// The service has a canary's marker, but gets its changes only at the last step.
    case lastStep(service: String, isGlobal: Bool)
    /// The deployment gives all tasks the release of an unfinished canary.
    case endsCanary(service: String)
    case risk(Risk)
    /// A service stays with its data, which is no difference from its file.
    case pin(String, isNew: Bool)
    /// Docker cannot update these settings of an existing network, secret or config.
    case keptSettings(StackPlan.Kind, name: String, fields: [String])
    /// The nodes that already have this volume do not apply these settings.
    case keptVolume(name: String, fields: [String])
}

extension StackSteps {
    /// The warnings from registry lookups: one for all failures, and one for each moved tag.
    var notes: [StackNote] {
        let images = unresolvedImages
        return [missingImages(among: images), failedLookups(among: images), oldBuilds].compactMap {
            $0.map(StackNote.unknown)
        } + movedTags
    }

    /// The images without a digest that new and changed services get after a failed lookup.
    var unresolvedImages: Set<String> {
        guard request.facts.images.values.contains(where: \.isFailure) else { return [] }
        let changed = services(resolver: nil).filter { $0.item.change != .credentials }
        return Set(changed.compactMap { $0.command?.spec?.withoutMarker.task.container.image })
            .filter { request.facts.images[$0]?.isFailure == true }
    }

    func missingImages(among images: Set<String>) -> String? {
        ImageResponse.warning(aboutMissing: images.filter { request.facts.images[$0] == .missing })
    }

    /// The warning about the unresolved images of new and changed services.
    private func failedLookups(among images: Set<String>) -> String? {
        var failed: [String: String] = [:]
        for case (let image, .unknown(let reason)) in request.facts.images
        where images.contains(image) {
            failed[image] = reason
        }
        guard let (image, reason) = failed.min(by: { $0.key < $1.key }) else { return nil }
        return failed.count == 1
            ? "cannot resolve \(image) to a digest, so nodes may run different versions (\(reason))"
            : "cannot resolve \(failed.count) images to digests, so nodes may run different "
                + "versions (\(image): \(reason))"
    }

    private var oldBuilds: String? {
        let images = imagesWithOldDigest
        guard let first = images.first else { return nil }
        var reason = "the registry does not have \(first)"
        if case .unknown(let error)? = request.facts.images[first] { reason = error }
        return
            "cannot check \(Amount.list(images)) for a new build, so the deployment keeps the old one (\(reason))"
    }

    private var movedTags: [StackNote] {
        let deployed = StackContents(of: name.text, in: store).services.map(
            \.spec.task.container.image
        )
        let pinned = Dictionary(grouping: deployed.filter { $0.contains("@") }) {
            String($0.prefix { $0 != "@" })
        }
        return request.facts.images.sorted { $0.key < $1.key }.compactMap { image, response in
            switch response {
            case .unknown, .missing, .unregistered: return nil
            case .resolved(let resolved):
                let isMoved = pinned[image]?.contains { $0 != resolved.reference } ?? false
                return isMoved ? .moved(image) : nil
            }
        }
    }
}

extension ImageResponse {
    /// Why no forecast is possible for images that the registry does not have, if there are any.
    package static func warning(aboutMissing images: Set<String>) -> String? {
        guard !images.isEmpty else { return nil }
        return
            "the registry does not have \(Amount.list(images.sorted())), so tasks fail on every node that has no local copy"
    }

    var isFailure: Bool {
        switch self {
        case .unknown, .missing: true
        case .resolved, .unregistered: false
        }
    }
}
