import Basics
import SwarmModel

extension ObjectReference {
    /// The object's path in the Engine API, or `nil` for a stack, which is only a label.
    var enginePath: String? {
        switch self {
        case .node(let id): "/nodes/\(id)"
        case .service(let id): "/services/\(id)"
        case .task(let id): "/tasks/\(id)"
        case .network(let id): "/networks/\(id)"
        case .secret(let id): "/secrets/\(id)"
        case .config(let id): "/configs/\(id)"
        case .volume(let name, _): "/volumes/\(percentEncoded(name))"
        case .container(let id, _): "/containers/\(id)/json"
        case .stack, .image: nil
        }
    }
}
