import ClusterSession
package import SwarmModel

/// A recent test of the access to a repository, which all its services and images share.
struct RegistryCheck: Sendable {
    struct Key: Hashable, Sendable {
        let repository: String
        let withLogin: Bool
    }

    let isDenied: Task<Bool, Never>
    /// The user can log in at any time.
    let expiry = ContinuousClock.now + .seconds(30)
}

extension EngineSession {
    package func isDenied(_ image: ImageReference, withLogin: Bool) async -> Bool {
        if isSimulated { return false }
        let key = RegistryCheck.Key(
            repository: "\(image.domain)/\(image.repository)",
            withLogin: withLogin
        )
        if let check = registryChecks[key], .now < check.expiry {
            return await check.isDenied.value
        }
        let check = RegistryCheck(isDenied: Task { await testsDenied(image, withLogin: withLogin) })
        registryChecks[key] = check
        return await check.isDenied.value
    }

    /// Engines pass on the registry's error code as text, with varying status codes.
    ///
    /// - Source: OCI distribution specification, "Error Codes": `UNAUTHORIZED` and `DENIED`.
    private func testsDenied(_ image: ImageReference, withLogin: Bool) async -> Bool {
        do throws(EngineError) {
            let credentials = withLogin ? try await logins.credentials(for: image).credentials : nil
            _ = try await resolve(image, as: credentials, through: connection.quick)
            return false
        } catch {
            let message = error.message.lowercased()
            return error.isAboutLogins
                || ["unauthorized", "denied", "no basic auth", "authentication required"]
                    .contains(where: message.contains)
        }
    }
}
