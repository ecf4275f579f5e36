package import SwarmModel
package import SwarmStore

/// What a deployment takes from the stack's files besides its ``DeploymentPlan``.
///
/// It is never stored, because it has the data of secrets.
package struct DeploymentSetup: Sendable {
    /// A network, a secret or a config that is created or gets new labels.
    package struct Object: Sendable {
        let title: String
        let isNew: Bool
        let command: ClusterCommand

        /// `title` is the kind and the name, such as `network shop_default`.
        package init(_ title: String, isNew: Bool, _ command: ClusterCommand) {
            self.title = title
            self.isNew = isNew
            self.command = command
        }
    }

    /// Whether the deployment locks the stack and waits for each wave.
    package var isStaged = true
    /// Whether it takes over from another deployment that is still running.
    package var isForced = false
    package var objects: [Object] = []
    /// Plans the services again once the new objects have IDs.
    ///
    /// It is `nil` if there are none.
    package var finalWaves: (@Sendable (Store) -> [[DeploymentPlan.Item]])?
    /// The names of the new networks, by the placeholder IDs in the plan.
    package var networks: [String: String] = [:]
    /// The file and the line of each service.
    package var locations: [String: String] = [:]
    package var warnings: [String] = []
    /// One message for each service that the deployment leaves out.
    package var skipped: [String] = []
    /// The commands that remove the records which a complete deployment makes obsolete.
    package var cleanup: [ClusterCommand] = []

    package init() {}
}
