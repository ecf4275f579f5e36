package import Basics

/// A named volume on one node.
///
/// It outlives tasks, services and stacks.
package struct Volume: Hashable, Codable, Sendable {
    package let name: String
    package let node: NodeID
    package var driver: String
    package var labels: [String: String]
    package var options: [String: String]
    package var createdAt: Moment

    package init(
        name: String,
        node: NodeID,
        driver: String = "local",
        labels: [String: String] = [:],
        options: [String: String] = [:],
        createdAt: Moment
    ) {
        self.name = name
        self.node = node
        self.driver = driver
        self.labels = labels
        self.options = options
        self.createdAt = createdAt
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        name = try fields.decode(String.self, forKey: .name)
        node = try fields.decode(NodeID.self, forKey: .node)
        driver = try fields.decode(String.self, forKey: .driver)
        labels = try fields.decode([String: String].self, forKey: .labels)
        // Clusters saved by earlier versions have no options.
        options = try fields.decodeIfPresent([String: String].self, forKey: .options) ?? [:]
        createdAt = try fields.decode(Moment.self, forKey: .createdAt)
    }
}

/// A request to create a volume explicitly, before any container mounts it.
package struct NewVolume: Hashable, Codable, Sendable {
    package var name: String
    package var node: NodeID
    package var labels: [String: String]
    /// The options for `local`, which is the only driver.
    package var options: [String: String]

    package init(
        name: String,
        node: NodeID,
        labels: [String: String] = [:],
        options: [String: String] = [:]
    ) {
        self.name = name
        self.node = node
        self.labels = labels
        self.options = options
    }
}
