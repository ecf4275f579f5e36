import EngineAPI
import SwarmModel

// A cluster whose replicas run for real: nothing made up may stand beside them.
extension EngineEndpoint {
    /// Refuses what only simulated containers answer.
    func refuseSimulation(of route: Route) throws(EngineError) {
        switch route {
        case .exec(.create): throw .cannot("run commands in replicas that run for real")
        case .stream(.attach): throw .cannot("attach to replicas that run for real: see their logs")
        case .stream(.statistics), .container(.top):
            throw .cannot("measure replicas that run for real: ps and top show their processes")
        case .container(.create), .container(.commit), .stream(.build):
            throw .cannot("simulate containers beside replicas that run for real: create a service")
        default: return
        }
    }
}
