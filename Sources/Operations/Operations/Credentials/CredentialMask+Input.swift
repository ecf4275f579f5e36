extension CredentialMask {
    /// Hides the text that a shell line writes, because it can be the value of a secret.
    ///
    /// The command that reads it may not have been typed yet, or may be on a later line.
    package static func withoutInput(_ line: String) -> String {
        let bytes = Array(line.utf8)[...]
        let starts = ["echo", "printf", "<<"].map { Array($0.utf8) }
        guard starts.contains(where: { bytes.firstIndex(ofText: $0) != nil }) else { return line }
        let input =
            #/((?:^|[^\w-])(?:echo|printf)\s+|<<+\s*)(?:'[^']*'?|"[^"]*"?|\\.|[^\s|│>]|\s+(?![\s|│>]|$))+/#
        return line.replacing(input) { $0.1 + symbol }
    }
}
