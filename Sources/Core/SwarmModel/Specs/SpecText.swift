/// Text from a spec, which can contain credentials.
///
/// It has no description, so the only way to show it is as a `MaskedText`.
package struct SpecText: Hashable, Sendable {
    package let unmasked: String
    /// The spec's variables, because another field can repeat a password without its name.
    package let environment: [String]

    package static func == (left: Self, right: Self) -> Bool { left.unmasked == right.unmasked }

    package func hash(into hasher: inout Hasher) { hasher.combine(unmasked) }
}
