import ClusterSession

extension ClusterSnapshot {
    /// A file from a rehearsal could replace a real backup, or be taken for one.
    package func requireOriginal() throws(RunError) {
        guard origin != nil else { return }
        throw RunError(
            "this is a rehearsal, whose volumes and secrets are empty. Write the file from the real swarm's tab."
        )
    }
}
