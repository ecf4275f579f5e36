package import Localization
package import Operations

extension Claim {
    package var effectOfCanceling: LocalizedText {
        switch kind {
        case .maintenance:
            "The remaining nodes are not processed. The current node returns to service, unless it may be restarting."
        case .drain, .rebalance:
            "The specs and the node are restored. Tasks that have moved stay where they are."
        case .volumeMove: "The service starts on the node that has its complete data."
        case .deployment, .canary, .pause, .rollout:
            "The update is rolled back to the last good release."
        case .pin: "The pin is removed once the service runs on the node with its data."
        }
    }
}
