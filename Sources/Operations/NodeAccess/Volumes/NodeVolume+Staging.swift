import Basics
import EngineClient
import NodeCalls
import Operations
package import SwarmModel

// What a restore needs to keep a second copy of a volume on its node.
extension NodeVolume {
    /// Returns the space without `leftovers`, and the most that removing the volume can add to it.
    package func space(without leftovers: [NodeVolume]) async -> (free: Int64, occupied: Int64)? {
        guard let space = await engine.volumeSpace() else { return nil }
        // An engine adds up the lengths of the files, which sparse files do not occupy.
        let lengths = (try? await DiskUsageReader(engine: engine).volumeSizes().bytes) ?? [:]
        let free = space.free + leftovers.compactMap { lengths[$0.name] }.reduce(0, +)
        return (free, min(lengths[name] ?? 0, max(0, space.total - free)))
    }

    package func exists() async throws(EngineError) -> Bool { try await engine.volume(name) != nil }

    /// Whether an attempt has removed the volume that it found.
    package func wasRemoved(by attempt: String?) async throws(EngineError) -> Bool {
        guard let volume = try await engine.volume(name) else { return true }
        return attempt != nil && volume.attempt == attempt
    }

    /// Returns the volumes into which restores of this volume have extracted their archives.
    package func stagedCopies() async throws(EngineError) -> [NodeVolume] {
        let volumes =
            try await engine.json(EngineRequest(.get, "/volumes"))["Volumes"]?.elements ?? []
        return volumes.filter { $0.attempt != nil }.compactMap { $0["Name"]?.text }
            .filter { VolumeTransfer.volume(stagedAs: $0) == name }.sorted().map(named)
    }

    /// Removes the volume, even if the calling task is canceled.
    package func remove() async throws {
        try await Task {
            for container in try await removableContainers() {
                await engine.removeContainer(container)
            }
            try await engine.removeVolume(name)
        }.value
    }
}
