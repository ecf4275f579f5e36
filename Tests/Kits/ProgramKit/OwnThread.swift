import Foundation

/// Runs blocking work on a dedicated thread so that it does not stall other tasks.
package enum OwnThread {
    /// - Throws: any error that `body` throws.
    package static func run<Value: Sendable>(
        _ body: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { caller in
            Thread.detachNewThread { caller.resume(with: Result { try body() }) }
        }
    }
}
