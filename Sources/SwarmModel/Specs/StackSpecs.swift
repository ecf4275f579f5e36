package import Basics

/// Services with what they use, apart from the cluster that they run on.
package struct StackSpecs: Hashable, Sendable {
    package var name: String
    package var services: [ServiceSpec] = []
    package var networks: [NetworkID: NetworkSpec] = [:]
    package var configs: [ConfigID: ConfigSpec] = [:]

    package init(name: String) { self.name = name }
}
