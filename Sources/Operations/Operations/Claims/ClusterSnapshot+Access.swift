package import ClusterSession
package import Localization
package import SwarmModel

extension ClusterSnapshot {
    /// The warning for a list that depends on skep's records, if a socket proxy hides them.
    package var hiddenRecordsWarning: LocalizedText? {
        guard deniedKinds.contains("config") else { return nil }
        return
            "skep cannot read its history and its records of operations, because this connection does not allow GET /configs."
    }

    /// Throws if a socket proxy hides one of these kinds of object, which would then look absent.
    package func requireAccess(to kinds: [String]) throws(EngineError) {
        guard let kind = kinds.first(where: deniedKinds.contains) else { return }
        let section = kind + "s"
        throw EngineError(
            status: 403,
            message:
                "this connection does not allow GET /\(section). Allow it in the socket proxy, "
                + "for example with \(section.uppercased())=1, or connect to the engine directly."
        )
    }
}
