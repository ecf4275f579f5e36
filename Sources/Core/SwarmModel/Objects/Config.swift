package import Basics

package import Basics

/// A config: named, unencrypted data.
package struct Config: Hashable, Codable, Sendable {
    package let id: ConfigID
    package var meta = ObjectMeta()
    package var spec: ConfigSpec
    package init(id: ConfigID, spec: ConfigSpec) {
        self.id = id
        self.spec = spec
    }
    package var name: String { spec.name }
    package var stack: String? { spec.labels[StackLabel.namespace] }
}

package struct ConfigSpec: Hashable, Sendable {
    package var name: String
    package var labels: [String: String]
    package var data: [UInt8]
    /// The template driver that expands the data for each task, or `nil` for none (LIF-52).
    package var templating: DriverSpec?

    package init(
        name: String,
        labels: [String: String] = [:],
        data: [UInt8],
        templating: DriverSpec? = nil
    ) {
        self.name = name
        self.labels = labels
        self.data = data
        self.templating = templating
    }
}
