import ArgumentParser
import EngineClient
import Grammar
import Operations
import Procedures

extension GateOptions {
    func checkURLs() throws {
        for gate in gates where RolloutOptions.isURL(gate: gate) {
            do { _ = try HTTPEndpoint(gate, for: "gate") } catch {
                throw ValidationError(error.description)
            }
        }
    }
}
