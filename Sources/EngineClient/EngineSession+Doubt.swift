import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// What became of a change whose answer never came.
extension EngineSession {
    /// Sends what changes something.
    ///
    /// When the answer does not come, or the managers lost their leader over it, the engine's state says
    /// whether it was carried out. It is never sent again.
    ///
    /// - Parameters:
    ///   - request: what is asked for.
    ///   - before: the spec that it changes, where it changes one.
    /// - Returns: the answer, or what stands for it.
    /// - Throws: the refusal, or that it was not carried out, or that nobody knows.
    func change(
        _ request: EngineRequest,
        from before: JSONValue? = nil
    ) async throws(EngineError) -> [UInt8] {
        let trace = ChangeTrace(request, before: before, known: knownID)
        let generation = generation
        do throws(DeliveryFailure) {
            return try await connection.deliver(request)
        } catch {
            guard error.leavesDoubt else { throw error.error.beforeChange }
            nudge.yield()
            switch await finding(of: trace, since: generation) {
            case .done(let id): return Self.answer(inPlaceOf: error.error, id: id)
            case .untouched: throw error.error.adding("it was not carried out")
            case .overtaken:
                throw error.error.adding(
                    "somebody else has changed it since, and whether this was carried out is not known"
                )
            case nil: throw error.error.adding("whether it was carried out is not known")
            }
        }
    }

    private func knownID(_ list: EngineList, _ name: String) -> String? {
        let store = mirror.store
        return switch list {
        case .services: store.service(named: name).map { "\($0.id)" }
        case .networks: store.networks.first { $0.name == name }.map { "\($0.id)" }
        case .secrets: store.secrets.first { $0.spec.name == name }.map { "\($0.id)" }
        case .configs: store.configs.first { $0.spec.name == name }.map { "\($0.id)" }
        default: nil
        }
    }

    private static func answer(inPlaceOf error: EngineError, id: String?) -> [UInt8] {
        var answer: JSONValue = [
            "Warnings": [.string("it was carried out, though no answer came: \(error.message)")]
        ]
        if let id { answer["ID"] = .string(id) }
        return Array(((try? OrderedJSON.compact(answer)) ?? "{}").utf8)
    }

    /// Asks until the engine, or another manager, says the same twice.
    ///
    /// Twice, since a request that was on its way may arrive after the first question.
    private func finding(
        of trace: ChangeTrace?,
        since generation: Int
    ) async -> ChangeTrace.Finding? {
        guard let trace else { return nil }
        let deadline = ContinuousClock.now + patience * 20
        var last: ChangeTrace.Finding?
        while ContinuousClock.now < deadline, !isClosed, !Task.isCancelled {
            if trace.isLocal, generation != self.generation { return nil }
            let found = await look(for: trace)
            if case .done? = found { return found }
            if let found, found == last { return found }
            last = found
            try? await Task.sleep(for: patience / 3)
        }
        return nil
    }

    /// `nil` while nobody can tell.
    private func look(for trace: ChangeTrace) async -> ChangeTrace.Finding? {
        do throws(EngineError) {
            let bytes = try await verifiedResponse(to: trace.question)
            return (try? JSONValue(bytes: bytes)).map { trace.finding(in: $0) }
        } catch {
            return error.status == 404 ? trace.finding(in: nil) : nil
        }
    }
}

/// A request that was not answered as it should have been.
struct DeliveryFailure: Error {
    let error: EngineError
    /// Whether it may have been carried out all the same.
    let leavesDoubt: Bool
}

extension EngineError {
    /// The same of a request that comes before a change, or never left.
    var beforeChange: EngineError { status == 0 ? adding("it was not carried out") : self }

    fileprivate func adding(_ words: String) -> EngineError {
        EngineError(status: status, message: "\(message); \(words)")
    }
}
