package import Basics
package import SwarmModel

/// Changes a cluster as docker does, without skep's admission.
///
/// The compiler hides these methods from a file that does not import this module. Only the served
/// Engine API and `:docker` use them. All other code sends an `AdmittedCommand`.
package protocol ClusterWriter: Sendable {
    /// Runs a command and returns when the cluster has committed it.
    ///
    /// - Throws: the engine's error if the command is rejected.
    func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome

    /// Runs a command with additional request options.
    ///
    /// A cluster that does not use registries ignores the options.
    func perform(
        _ command: ClusterCommand,
        options: RequestOptions
    ) async throws(EngineError) -> CommandOutcome

    /// Runs a command through the engine of a specific node.
    ///
    /// A session that cannot choose a node uses its usual engine.
    ///
    /// - Parameters:
    ///   - command: the command to run.
    ///   - node: the node whose engine receives the command. A worker rejects it. `nil` selects an
    ///     available manager.
    /// - Returns: the command's outcome.
    /// - Throws: the engine's error if the command is rejected.
    func perform(
        _ command: ClusterCommand,
        via node: NodeID?
    ) async throws(EngineError) -> CommandOutcome

    /// Applies the edits that the user made to a copy of a spec's JSON.
    ///
    /// Concurrent changes by other clients and fields that skep does not model are preserved.
    ///
    /// - Parameters:
    ///   - reference: a service or node.
    ///   - version: the version that the user saw. The edit is rejected if the current version
    ///     differs (OBJ-4).
    ///   - edit: the JSON before and after the edit.
    /// - Returns: the command's outcome.
    /// - Throws: the engine's error if the edit is rejected.
    func changeSpec(
        of reference: ObjectReference,
        version: UInt64,
        by edit: SpecEdit
    ) async throws(EngineError) -> CommandOutcome
}

extension ClusterWriter {
    package func perform(
        _ command: ClusterCommand,
        options: RequestOptions
    ) async throws(EngineError) -> CommandOutcome {
        try await perform(command)
    }

    package func perform(
        _ command: ClusterCommand,
        via node: NodeID?
    ) async throws(EngineError) -> CommandOutcome {
        try await perform(command)
    }

    package func changeSpec(
        of reference: ObjectReference,
        version: UInt64,
        by edit: SpecEdit
    ) async throws(EngineError) -> CommandOutcome {
        throw EngineError(status: 501, message: "this cluster does not support editing specs")
    }
}
