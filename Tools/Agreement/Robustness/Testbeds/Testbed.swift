/// A swarm for the shop stack, with the means to inject faults and to read the applications' data.
protocol Testbed: AnyObject {
    var cluster: TestCluster { get }
    /// The variables that the stack file and the shell commands need.
    var variables: [String: String] { get }
    /// The words that run a program where it can reach the proxy.
    var launcher: String { get }
    /// The commands that start and end an outage of the registry.
    var registryOutage: (start: String, end: String) { get }

    func socket(of node: String) -> String
    func commandToLose(_ node: String) -> String
    /// Returns the command that brings a lost node back, or `nil` if the loss is permanent.
    func commandToReturn(_ node: String) -> String?

    /// Adds data to a database that runs on the node, unless a client does that all the time.
    func write(to database: ShopService, on node: String) throws
    /// Stops expecting a client's further writes, because a restore will discard them.
    func ignoreLaterWrites(to database: ShopService)
    /// Describes the acknowledged writes that the database on the node lacks.
    func missingWrites(of database: ShopService, on node: String) -> WriteCheck
    /// Returns the releases that serve the next requests, or `nil` if no proxy runs.
    func servedReleases() throws -> Set<String>?

    func close()
}

/// The result of looking for acknowledged writes in a database.
enum WriteCheck {
    case complete
    case missing(String)
    /// The database did not respond.
    case unknown
}
