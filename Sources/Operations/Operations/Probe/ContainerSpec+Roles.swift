package import SwarmModel

// What a container's spec shows about the program that it runs.
extension ContainerSpec {
    /// The last part of the image's repository, such as `redis` for `bitnami/redis:7`.
    package var programName: Substring? {
        ImageReference(image)?.repository.split(separator: "/").last
    }

    package var mountsDockerSocket: Bool { mounts.contains { $0.source.hasSuffix("/docker.sock") } }
}
