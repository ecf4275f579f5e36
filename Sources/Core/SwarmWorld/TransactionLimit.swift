import Basics
import SwarmModel
import SwarmStore

/// The limit on how much data one client request can write.
///
/// - Source: STO-1.
enum TransactionLimit {
    private static let bytesMaximum = 1_572_864
    /// A create request with at most this much JSON is far below the limit.
    ///
    /// The stored object is only a few times larger, because the managers add only a few fields.
    private static let smallMaximum = 16_384

    /// Whether a command is small enough to skip the size check.
    ///
    /// - Parameters:
    ///   - command: The command. Only create commands have writes that are bounded by their own
    ///     size.
    ///   - length: The length of the command as JSON, or `nil` if it is unknown.
    /// - Returns: `false` if the transaction must be measured.
    static func isSmall(_ command: ClusterCommand, encodedLength length: Int?) -> Bool {
        guard let length, length <= smallMaximum else { return false }
        switch command {
        case .createService, .createNetwork, .createSecret, .createConfig: return true
        default: return false
        }
    }

    /// Rejects a transaction that is too large for the Raft log.
    ///
    /// Only specs are measured. Changed tasks and node descriptions are small by comparison and are
    /// ignored.
    static func check(_ changes: [StoreChange]) throws(EngineError) {
        var size = 0
        for change in changes { size += bytes(of: change) }
        if size > bytesMaximum {
            throw .rpc(.unknown, "raft: raft message is too large and can't be sent")
        }
    }

    private static func bytes(of change: StoreChange) -> Int {
        switch change {
        case .service(_, let after): after.map { size(of: $0) } ?? 0
        case .network(_, let after): after.map { size(of: $0) } ?? 0
        case .secret(_, let after): after.map { size(of: $0) } ?? 0
        case .config(_, let after): after?.spec.data.count ?? 0
        case .node(_, let after): after.map { size(of: $0.spec) } ?? 0
        case .cluster(_, let after): size(of: after)
        case .task, .volume: 0
        }
    }

    /// An object that cannot be encoded counts as empty, because it cannot be saved either.
    private static func size(of object: some Encodable) -> Int {
        (try? BinaryCoder.encode(object).count) ?? 0
    }
}
