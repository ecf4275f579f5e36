package import SwarmModel

extension EngineConnection {
    /// Pulls an image on the engine and waits for the pull to finish.
    ///
    /// - Parameters:
    ///   - image: the image, by digest if it is pinned and by tag otherwise.
    ///   - credentials: the registry credentials, or `nil` for an anonymous pull.
    ///   - report: receives each progress message from the engine.
    /// - Throws: the engine's error if the pull fails.
    /// - Source: moby/client `image_pull.go`.
    package func pull(
        _ image: ImageReference,
        as credentials: RegistryCredentials?,
        report: (JSONValue) -> Void
    ) async throws(EngineError) {
        var request = EngineRequest(
            .post,
            "/images/create",
            query: [
                (name: "fromImage", value: image.repository),
                (name: "tag", value: image.digest ?? image.tag ?? "latest"),
            ]
        )
        request.credentials = credentials
        let response = try await stream(request)
        var lines = LineCutter()
        do {
            for try await piece in response {
                for line in lines.feed(piece) {
                    guard let event = try? JSONValue(bytes: line) else { continue }
                    // Errors arrive in the body, because the response has already started.
                    if let message = event["error"]?.text {
                        throw EngineError(status: 500, message: message)
                    }
                    report(event)
                }
            }
        } catch let error as EngineError {
            throw error
        } catch {
            throw EngineError(status: 0, message: Self.text(for: error))
        }
        // A canceled stream ends early without throwing.
        if Task.isCancelled { throw EngineError(status: 0, message: "the request was canceled") }
    }
}

extension EngineSession {
    /// Returns the credentials that Docker would send for an image, or `nil` in a simulated
    /// cluster.
    ///
    /// - Throws: an error if the credentials cannot be loaded. The message never contains them.
    package func credentials(
        for image: ImageReference
    ) async throws(EngineError) -> RegistryCredentials? {
        guard !isSimulated else { return nil }
        return try await logins.credentials(for: image).credentials
    }
}
