package import SwarmModel

/// A runtime that is another program and speaks the Engine API: it can hang, and be asked itself.
package protocol ReplicaEngine: ReplicaRuntime {
    /// Whether it is silent: now, and on each change. One reader at a time.
    func silences() async -> AsyncStream<Bool>

    /// Has the engine answer a client's call.
    ///
    /// - Throws: the engine's refusal.
    func pass(_ call: PassedCall) async throws(EngineError) -> PassedAnswer

    /// Its answer to `GET /system/df` with the containers and volumes of one node, as that calls them.
    func diskUsage(of node: String) async throws(EngineError) -> JSONValue
}

/// A cluster whose replicas may be containers of an engine.
package protocol ReplicaEngineOwner: Sendable {
    func replicaEngine() async -> (any ReplicaEngine)?
}

/// A call of the Engine API as a client has made it.
package struct PassedCall: Sendable {
    package var method: String
    /// The parts of its path after the version, decoded.
    package var parts: [String]
    package var query: [(name: String, value: String)] = []
    package var body: [UInt8] = []
    /// Whether HTTP is taken off the connection after the answer's head.
    package var isUpgrade = false
    /// The image whose registry is asked, with the user's login.
    package var image: ImageReference?

    package init(method: String, parts: [String]) {
        self.method = method
        self.parts = parts
    }
}

package enum PassedAnswer: Sendable {
    /// Headers have their names in lower case.
    case reply(status: Int, headers: [String: String], body: AsyncStream<[UInt8]>)
    /// Carries bytes both ways until the engine has said all, or `write` says that nobody listens.
    case upgrade(
        @Sendable (_ input: AsyncStream<[UInt8]>, _ write: @Sendable ([UInt8]) async -> Bool) async
            -> Void
    )
}
