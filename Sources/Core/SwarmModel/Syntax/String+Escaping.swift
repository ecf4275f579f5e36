extension String {
    /// Replaces a symbol also where a combining mark follows it, which makes it another `Character`.
    package func replacing(scalar: Unicode.Scalar, with text: String) -> String {
        unicodeScalars.split(separator: scalar, omittingEmptySubsequences: false).map(String.init)
            .joined(separator: text)
    }
}
