import Basics
import EngineClient
package import Replicas
package import SwarmModel

// Forwards the client requests that only the real engine can handle.
extension ContainerRuntime {
    package nonisolated func pass(_ call: PassedCall) async throws(EngineError) -> PassedResponse {
        let path = call.parts.map { "/" + percentEncoded($0).replacing("%3A", with: ":") }
            .joined()
        let json = try? JSONValue(bytes: call.body)
        var request = EngineRequest(
            .init(rawValue: call.method) ?? .get,
            path,
            query: call.query,
            body: json
        )
        if json == nil, !call.body.isEmpty { request.archive = call.body }
        do throws(EngineError) {
            if let image = call.image {
                request.credentials = try await logins.credentials(for: image).credentials
            }
            if call.isUpgrade {
                return Self.joined(to: try await engine.connection.upgrade(request))
            }
            let response = try await engine.connection.stream(request)
            let body = AsyncStream<[UInt8]>.paced { channel in
                var pieces = response.makeAsyncIterator()
                while let piece = try? await pieces.next() { await channel.put(piece) }
            }
            return .reply(status: response.status, headers: response.headers, body: body)
        } catch {
            throw forClient(error)
        }
    }

    package nonisolated func diskUsage(of node: String) async throws(EngineError) -> JSONValue {
        let usage: JSONValue
        do { usage = try await engine.call(.get, "/system/df", [("verbose", "1")]) } catch {
            throw forClient(error)
        }
        // Since API version 1.52, the lists are nested one level deeper.
        func list(_ kind: String) -> [JSONValue] {
            (usage[kind + "Usage"]?["Items"] ?? usage[kind + "s"])?.elements ?? []
        }
        let prefix = ContainerPlan.name(engine.mark, node, "")
        func own(_ volume: JSONValue) -> JSONValue? {
            guard let name = volume["Name"]?.text, name.hasPrefix(prefix) else { return nil }
            return Self.object(
                volume,
                with: ["Name": .string(String(name.dropFirst(prefix.count)))]
            )
        }
        let containers = list("Container").compactMap { container -> JSONValue? in
            guard let labels = container["Labels"],
                labels[ContainerEngine.Label.cluster]?.text == engine.mark,
                labels[ContainerEngine.Label.node]?.text == node,
                let task = labels[ContainerEngine.Label.task]
            else { return nil }
            let mounts = (container["Mounts"]?.elements ?? []).compactMap(own)
            return Self.object(
                container,
                with: ["Labels": ["com.docker.swarm.task.id": task], "Mounts": .array(mounts)]
            )
        }
        return [
            "LayersSize": usage["ImageUsage"]?["TotalSize"] ?? usage["LayersSize"] ?? 0,
            "Images": .array(list("Image")), "Containers": .array(containers),
            "Volumes": .array(list("Volume").compactMap(own)),
        ]
    }

    private static func object(_ old: JSONValue, with new: JSONValue) -> JSONValue {
        .object(new.members + old.members.filter { new[$0.key] == nil })
    }

    /// Converts a missing response, which has no HTTP status, into a 503 error.
    private nonisolated func forClient(_ error: EngineError) -> EngineError {
        error.isSilence
            ? EngineError(
                status: 503,
                message: "the container engine is unreachable: \(error.message)"
            ) : error
    }

    private static func joined(to terminal: EngineTerminal) -> PassedResponse {
        .upgrade { input, write in
            let typing = Task {
                for await piece in input { await terminal.type(piece) }
                await terminal.endInput()
            }
            await terminal.read(write)
            typing.cancel()
            await terminal.close()
        }
    }
}
