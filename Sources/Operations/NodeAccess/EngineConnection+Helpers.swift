import Basics
import EngineClient
import SwarmModel

// Requests for the temporary containers of network probes and volume copies.
extension EngineConnection {
    func json(_ request: EngineRequest) async throws(EngineError) -> JSONValue {
        let bytes = try await send(request)
        guard let json = try? JSONValue(bytes: bytes) else {
            throw EngineError(status: 502, message: "the engine's response is not JSON")
        }
        return json
    }

    func jsonIfFound(_ request: EngineRequest) async throws(EngineError) -> JSONValue? {
        do throws(EngineError) {
            return try await json(request)
        } catch {
            guard error.status == 404 else { throw error }
            return nil
        }
    }

    /// Creates a container without starting it, and returns its ID.
    func createContainer(_ config: JSONValue, named name: String = "") async throws(EngineError)
        -> String
    {
        // A canceled request could still create the container, whose ID would then be lost.
        let request = EngineRequest(
            .post,
            "/containers/create",
            query: [("name", name)],
            body: config
        )
        let creation = Task { () -> Result<JSONValue, EngineError> in
            do throws(EngineError) { return .success(try await json(request)) } catch {
                return .failure(error)
            }
        }
        return try await creation.value.get()["Id"]?.text ?? ""
    }

    /// Creates a container, and removes it afterward.
    func withContainer<Value>(
        _ config: JSONValue,
        _ body: (String) async throws(EngineError) -> Value
    ) async throws(EngineError) -> Value {
        let id = try await createContainer(config)
        do throws(EngineError) {
            let value = try await body(id)
            await removeContainer(id)
            return value
        } catch {
            await removeContainer(id)
            throw error
        }
    }

    /// Removes a container and its anonymous volumes, even if the calling task is canceled.
    func removeContainer(_ id: String) async {
        let path = "/containers/\(percentEncoded(id))"
        let request = EngineRequest(.delete, path, query: [("force", "1"), ("v", "1")])
        await Task { _ = try? await send(request) }.value
    }
}

extension NodeEngines {
    /// Pulls an image unless the engine has it.
    nonisolated func ensureImage(_ name: String, on engine: EngineConnection)
        async throws(EngineError)
    {
        guard let image = ImageReference(name) else {
            throw EngineError(status: 400, message: "invalid image reference \(name)")
        }
        guard try await engine.jsonIfFound(EngineRequest(.get, "/images/\(name)/json")) == nil
        else { return }
        let credentials = try await (session as? EngineSession)?.credentials(for: image)
        do throws(EngineError) {
            try await engine.pull(image, as: credentials) { _ in }
        } catch {
            throw EngineError(
                status: error.status,
                message: "cannot pull \(name): \(error.message)"
            )
        }
    }
}
