import ClusterSession
import Basics
import EngineClient
import Localization
import NodeCalls
import SwarmModel
import SwarmStore

extension NodeEngines {
    /// Removes the containers, images, volumes and build cache that a prune plan lists for one
    /// node.
    ///
    /// Force is never used, so the engine rejects items that are now in use.
    nonisolated func prune(
        _ share: PrunePlan.Share,
        but needed: NeededImages,
        in store: Store
    ) async -> PruneOutcome {
        var outcome = PruneOutcome()
        let engine: EngineConnection
        do throws(EngineError) {
            var slowEngine = try await reachableEngine(of: share.node)
            // Deleting large images and volumes is slow.
            slowEngine.setTimeout(.seconds(120))
            engine = slowEngine
        } catch {
            outcome.failures.append(error.message)
            return outcome
        }
        // Only the engine's total shows which shared layers have gone.
        func imageSize() async -> Int64? {
            share.hasSharedLayers
                ? try? await DiskUsageReader(engine: engine).diskUsage().imageSize : nil
        }
        let before = await imageSize()
        var reader = DiskReader(engine: engine, measuresVolumes: true)
        let spaceBefore = await session.snapshot().hasDisks ? await measure(&reader).space : nil
        var counted: Int64 = 0
        for item in share.items {
            if Task.isCancelled { break }
            if let reason = item.need(needed, in: store) {
                outcome.failures.append("\(item.name): \(reason.english)")
                continue
            }
            do throws(EngineError) {
                outcome.freed += try await engine.remove(item)
                if item.kind == .image { counted += item.size }
                outcome.removed += 1
            } catch {
                // A 404 means that another client already removed the item.
                if error.status != 404 { outcome.failures.append("\(item.name): \(error.message)") }
            }
        }
        if let before, let after = await imageSize() {
            outcome.freed += max(0, before - after - counted)
        }
        // The sizes of logs are estimates, and a deleted file can still be open.
        if let spaceBefore, spaceBefore.isScarce, let space = await measure(&reader).space {
            outcome.freed = max(0, space.free - spaceBefore.free)
        }
        return outcome
    }
}

extension EngineConnection {
    /// - Returns: the number of bytes freed.
    fileprivate func remove(_ item: PrunePlan.Item) async throws(EngineError) -> Int64 {
        let id = percentEncoded(item.id)
        switch item.kind {
        case .container: _ = try await send(EngineRequest(.delete, "/containers/\(id)"))
        case .volume: _ = try await send(EngineRequest(.delete, "/volumes/\(id)"))
        case .image:
            // Removing an image with several tags by ID would require force, so remove each tag.
            if item.tags.count > 1 {
                for tag in item.tags where ImageReference(tag) != nil {
                    let image = try await send(EngineRequest(.get, "/images/\(tag)/json"))
                    guard (try? JSONValue(bytes: image))?["Id"]?.text == item.id else {
                        throw EngineError(
                            status: 409,
                            message: "\(tag) now refers to a different image"
                        )
                    }
                    _ = try await send(EngineRequest(.delete, "/images/\(tag)"))
                }
            } else {
                _ = try await send(EngineRequest(.delete, "/images/\(id)"))
            }
        case .cache:
            let request = EngineRequest(.post, "/build/prune", query: [(name: "all", value: "1")])
            let response = try await send(request)
            let freed = (try? JSONValue(bytes: response))?["SpaceReclaimed"]
            return freed.map { SizeBudget.size($0) } ?? item.size
        }
        return item.size
    }
}
