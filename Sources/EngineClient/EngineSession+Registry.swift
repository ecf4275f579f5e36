package import ClusterSession
package import SwarmModel

// What goes along with a service's image: its digest, and who may fetch it.
extension EngineSession {
    package func resolveImage(_ image: String) async throws(EngineError) -> ResolvedImage? {
        do throws(EngineError) {
            return try await resolveImage(image, options: RequestOptions(sendsRegistryAuth: true))
        } catch {
            guard error.isAboutLogins else { throw error }
            return try await resolveImage(image, options: RequestOptions())
        }
    }

    package func resolveImage(
        _ image: String,
        options: RequestOptions
    ) async throws(EngineError) -> ResolvedImage? {
        guard !isSimulated, let reference = ImageReference(image) else { return nil }
        let credentials =
            options.sendsRegistryAuth
            ? try await logins.credentials(for: reference).credentials : nil
        return try await resolve(reference, as: credentials)
    }

    var logins: RegistryLogins { RegistryLogins(environment: attached.environment) }

    /// Asks the image's registry by way of the engine, which may reach others than this machine.
    ///
    /// - Throws: what docker says when a registry does not tell, and the engine's reason.
    /// - Source: moby/client `service_create.go`: `imageDigestAndPlatforms`, `digestWarning`.
    private func resolve(
        _ image: ImageReference,
        as credentials: RegistryCredentials?
    ) async throws(EngineError) -> ResolvedImage {
        let name = image.familiar
        let path = name.replacing("[", with: "%5B").replacing("]", with: "%5D")
        var request = EngineRequest(.get, "/distribution/\(path)/json")
        request.credentials = credentials
        do throws(EngineError) {
            let bytes = try await connection.send(request)
            guard let answer = try? JSONValue(bytes: bytes),
                let digest = answer["Descriptor"]?["digest"]?.text
            else { throw EngineError(status: 502, message: "its answer names no digest") }
            return ResolvedImage(
                reference: image.pinned(to: digest),
                platforms: Self.platforms(answer["Platforms"]?.elements ?? [])
            )
        } catch {
            let wantsLogin = credentials == nil && error.message.contains("auth")
            let advice = wantsLogin ? "--with-registry-auth sends your credentials: " : ""
            throw EngineError(
                status: error.status,
                message: "image \(name) could not be accessed on a registry to record its digest. "
                    + "Each node will access \(name) independently, possibly leading to different "
                    + "nodes running different versions of the image. (\(advice)\(error.message))"
            )
        }
    }

    /// The platforms of an image, as nodes call theirs; each once.
    ///
    /// Nodes of ARM name themselves by their variant, and would not match `arm`.
    private static func platforms(_ listed: [JSONValue]) -> [Platform] {
        var platforms: [Platform] = []
        for entry in listed {
            let (machine, system) = (entry["architecture"]?.text ?? "", entry["os"]?.text ?? "")
            // Such are no images but what is told about them.
            guard machine != "unknown", system != "unknown" else { continue }
            let platform = Platform(
                architecture: machine.lowercased() == "arm" ? "" : machine,
                os: system
            )
            if !platforms.contains(platform) { platforms.append(platform) }
        }
        return platforms
    }

    /// A request with what the docker command sends with a service's spec.
    ///
    /// Credentials are sent instead of those that the service has, which an update keeps otherwise. When
    /// a registry does not answer, the image goes as it is named, and that is told.
    ///
    /// - Throws: that the credentials cannot be had; nothing is to be sent then.
    /// - Source: docker/cli `cli/command/service/update.go`; moby/client `service_update.go`.
    func furnished(
        _ request: EngineRequest,
        _ options: RequestOptions
    ) async throws(EngineError) -> (request: EngineRequest, warnings: [String]) {
        guard options != RequestOptions(), !isSimulated, let spec = request.body,
            let image = spec["TaskTemplate"]?["ContainerSpec"]?["Image"]?.text
                .flatMap({ ImageReference($0) })
        else { return (request, []) }
        var query = request.query
        var credentials: RegistryCredentials?
        var warnings: [String] = []
        if options.sendsRegistryAuth {
            let found = try await logins.credentials(for: image)
            credentials = found.credentials
            warnings = found.warnings
            query.removeAll { $0.name == "registryAuthFrom" }
        }
        var resolved: ResolvedImage?
        if options.resolvesImage {
            do throws(EngineError) {
                resolved = try await resolve(image, as: credentials)
            } catch {
                resolved = ResolvedImage(reference: image.familiar)
                warnings.append(error.message)
            }
        }
        var furnished = EngineRequest(
            request.method,
            request.path,
            query: query,
            body: resolved.map { spec.running($0) } ?? spec
        )
        furnished.credentials = credentials
        return (furnished, warnings)
    }
}

extension JSONValue {
    /// This spec of a service with another image; its platforms stay where the new one tells none.
    ///
    /// - Source: moby/client `service_create.go`: `resolveContainerSpecImage`.
    fileprivate func running(_ image: ResolvedImage) -> JSONValue {
        var task = self["TaskTemplate"] ?? .object([])
        var container = task["ContainerSpec"] ?? .object([])
        container["Image"] = .string(image.reference)
        task["ContainerSpec"] = container
        if !image.platforms.isEmpty {
            var placement = task["Placement"] ?? .object([])
            placement["Platforms"] = .array(
                image.platforms.map {
                    ["Architecture": .string($0.architecture), "OS": .string($0.os)]
                }
            )
            task["Placement"] = placement
        }
        var spec = self
        spec["TaskTemplate"] = task
        return spec
    }
}
