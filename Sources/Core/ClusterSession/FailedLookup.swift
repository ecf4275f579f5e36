/// The engine's error from the lookup of an image tag in its registry.
package struct FailedLookup {
    /// Whether the registry responded, but wants other credentials.
    package let isDenied: Bool

    package init(message: String) {
        isDenied = message.contains(#/(?i)unauthorized|denied|forbidden|credentials|authenticat/#)
    }

    /// Whether a service that already runs the tag keeps its digest.
    ///
    /// A node that pulled an image by digest has no tag for it, and needs the registry to get one.
    /// After an anonymous lookup is denied, it can still pull with the service's stored credentials.
    package func keepsDigest(sendsLogin: Bool) -> Bool { !isDenied || sendsLogin }
}
