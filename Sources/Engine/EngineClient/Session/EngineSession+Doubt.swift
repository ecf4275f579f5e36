import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// Determines the outcome of a change whose response was lost.
extension EngineSession {
    /// Sends a request that changes state.
    ///
    /// If the response is lost, or the managers lose their leader during the request, this checks
    /// the engine's state to see whether the change was applied. The request is never resent.
    ///
    /// - Parameters:
    ///   - request: the request to send.
    ///   - before: the previous spec, if the request changes a spec.
    /// - Returns: the response, or a substitute if the response was lost.
    /// - Throws: the engine's error, or an error stating that the change was not applied or that
    ///   its outcome is unknown.
    func change(
        _ request: EngineRequest,
        from before: JSONValue? = nil
    ) async throws(EngineError) -> [UInt8] {
        let trace = ChangeTrace(request, before: before, known: knownID)
        let generation = generation
        do throws(DeliveryError) {
            return try await connection.deliver(request)
        } catch {
            guard error.leavesDoubt else { throw error.error.beforeChange }
            nudge.yield()
            switch await finding(of: trace, since: generation) {
            case .done(let id): return Self.reply(insteadOf: error.error, id: id)
            case .untouched: throw error.error.adding("the change was not applied")
            case .overtaken:
                throw error.error.adding(
                    """
                    another client has since changed the object, so it is unknown whether this \
                    change was applied
                    """
                )
            case nil: throw error.error.adding("it is unknown whether the change was applied")
            }
        }
    }

    private func knownID(_ list: EngineList, _ name: String) -> String? {
        let store = mirror.store
        return switch list {
        case .services: store.service(named: name).map { "\($0.id)" }
        case .networks: store.network(named: name).map { "\($0.id)" }
        case .secrets: store.secret(named: name).map { "\($0.id)" }
        case .configs: store.config(named: name).map { "\($0.id)" }
        default: nil
        }
    }

    private static func reply(insteadOf error: EngineError, id: String?) -> [UInt8] {
        var response: JSONValue = [
            "Warnings": [
                .string("the change was applied, but no response was received: \(error.message)")
            ]
        ]
        if let id { response["ID"] = .string(id) }
        return Array(((try? OrderedJSON.compact(response)) ?? "{}").utf8)
    }

    /// Polls until the engine or another manager returns the same result twice.
    ///
    /// One result is not enough, because a request in flight may arrive after the first check.
    private func finding(
        of trace: ChangeTrace?,
        since generation: Int
    ) async -> ChangeTrace.Finding? {
        guard let trace else { return nil }
        let deadline = ContinuousClock.now + timeout * 20
        var last: ChangeTrace.Finding?
        while ContinuousClock.now < deadline, !isClosed, !Task.isCancelled {
            if trace.isLocal, generation != self.generation { return nil }
            let found = await look(for: trace)
            if case .done? = found { return found }
            if let found, found == last { return found }
            last = found
            try? await Task.sleep(for: timeout / 3)
        }
        return nil
    }

    /// Checks once whether the change was applied, or returns `nil` if the engine's state cannot be
    /// read.
    private func look(for trace: ChangeTrace) async -> ChangeTrace.Finding? {
        do throws(EngineError) {
            let bytes = try await verifiedResponse(to: trace.question)
            return (try? JSONValue(bytes: bytes)).map { trace.finding(in: $0) }
        } catch {
            return error.status == 404 ? trace.finding(in: nil) : nil
        }
    }
}

/// A request that did not get a successful response.
struct DeliveryError: Error {
    let error: EngineError
    /// Whether the request may have been applied despite the error.
    let leavesDoubt: Bool
}

extension EngineError {
    /// This error, with a note that the change was not applied if the engine did not respond.
    var beforeChange: EngineError { status == 0 ? adding("the change was not applied") : self }

    fileprivate func adding(_ text: String) -> EngineError {
        EngineError(status: status, message: "\(message); \(text)")
    }
}
