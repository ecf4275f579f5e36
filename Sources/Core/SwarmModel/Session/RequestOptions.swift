/// The options that are sent to an engine along with a service spec.
package struct RequestOptions: Hashable, Sendable {
    /// Whether to send the registry credentials to the nodes (`--with-registry-auth`).
    package var sendsRegistryAuth: Bool
    /// Whether to resolve the image tag in its registry and pin the result in the spec.
    package var resolvesImage: Bool
    /// Whether to replace the old spec entirely, including the fields that skep does not model.
    package var replacesSpec: Bool

    package init(
        sendsRegistryAuth: Bool = false,
        resolvesImage: Bool = false,
        replacesSpec: Bool = false
    ) {
        self.sendsRegistryAuth = sendsRegistryAuth
        self.resolvesImage = resolvesImage
        self.replacesSpec = replacesSpec
    }
}

/// The image that a registry currently resolves a tag to.
package struct ResolvedImage: Hashable, Sendable {
    /// The image with its digest, as docker writes it into a spec.
    package var reference: String
    package var platforms: [Platform]

    package init(reference: String, platforms: [Platform] = []) {
        self.reference = reference
        self.platforms = platforms
    }
}
