extension DialogContent {
    /// For the rebalance dialog, which builds its command as a string.
    ///
    /// Use ``QuotedCommand`` instead.
    @_disfavoredOverload
    init(title: LocalizedText, docker: some StringProtocol, verb: LocalizedText) {
        self.init(title: title, docker: QuotedCommand(verbatim: String(docker)), verb: verb)
    }
}
