package import Basics

/// An event about a service or a node that the engine still keeps, as in `docker events --since`.
package struct PastEngineEvent: Hashable, Sendable {
    package let type: String
    package let action: String
    package let id: String
    package let attributes: [String: String]
    package let time: WallTime

    package init(
        type: String,
        action: String,
        id: String,
        attributes: [String: String],
        time: WallTime
    ) {
        (self.type, self.action, self.id) = (type, action, id)
        (self.attributes, self.time) = (attributes, time)
    }
}
