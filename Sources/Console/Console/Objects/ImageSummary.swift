import Operations
import Reports
import SwarmModel
import SwarmStore

/// The totals for the services that use an image.
///
/// Swarm has no other information about images. Only a node's engine can list the images on its
/// disk.
struct ImageSummary: Sendable {
    /// The image reference from the service specs, including tag and digest.
    let reference: String
    let services: [Service]
    private(set) var running = 0
    private(set) var desired = 0
    /// Whether any service is missing replicas.
    ///
    /// Completed tasks do not count as missing.
    private(set) var isMissing = false

    /// Sums the task counts of the services that use the image, in O(services).
    init(reference: String, services: [Service], in store: Store) {
        self.reference = reference
        self.services = services
        for service in services {
            let reading = ReplicaCounts(of: service, in: store)
            running += reading.serving
            desired += reading.desired
            isMissing = isMissing || reading.isMissing
        }
    }

    /// The repository, tag and digest.
    ///
    /// A part is empty if the reference omits it.
    var parts: (repository: String, tag: String, digest: String) {
        let halves = reference.split(separator: "@", maxSplits: 1)
        let name = halves.first.map { String($0) } ?? reference
        let digest = halves.count > 1 ? String(halves[1]) : ""
        let repository = ImageMessages.repository(name)
        return (repository, String(name.dropFirst(repository.count + 1)), digest)
    }

    /// The stacks of the services, without duplicates.
    var stacks: [String] {
        var names: [String] = []
        for stack in services.compactMap(\.stack) where !names.contains(stack) {
            names.append(stack)
        }
        return names
    }
}

extension ClusterState {
    func image(named reference: String) -> ImageSummary? {
        let services = usage.users(of: .image(reference)).compactMap { store.service($0) }
        guard !services.isEmpty else { return nil }
        return ImageSummary(reference: reference, services: services, in: store)
    }
}
