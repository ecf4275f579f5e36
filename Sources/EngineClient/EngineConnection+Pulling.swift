package import SwarmModel

// Images that an engine fetches.
extension EngineConnection {
    /// Has the engine pull an image, until it has it.
    ///
    /// - Parameters:
    ///   - image: a tag, or the digest where it is pinned.
    ///   - credentials: what proves to its registry who asks; `nil` for nobody.
    ///   - report: gets each line that the engine tells of it.
    /// - Throws: why the image cannot be had, in the engine's words.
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
        let answer = try await stream(request)
        var lines = LineCutter()
        do {
            for try await piece in answer {
                for line in lines.feed(piece) {
                    guard let news = try? JSONValue(bytes: line) else { continue }
                    // The answer has begun by the time that something goes wrong.
                    if let words = news["error"]?.text {
                        throw EngineError(status: 500, message: words)
                    }
                    report(news)
                }
            }
        } catch let error as EngineError {
            throw error
        } catch {
            throw EngineError(status: 0, message: Self.words(for: error))
        }
        // A stream ends early without an error when its reader is called off.
        if Task.isCancelled { throw EngineError(status: 0, message: "it was called off") }
    }
}

extension EngineSession {
    /// What docker would prove to an image's registry; `nil` where images come from none.
    ///
    /// - Throws: that it cannot be had, without a word of what it is.
    package func credentials(
        for image: ImageReference
    ) async throws(EngineError) -> RegistryCredentials? {
        guard !isSimulated else { return nil }
        return try await logins.credentials(for: image).credentials
    }
}
