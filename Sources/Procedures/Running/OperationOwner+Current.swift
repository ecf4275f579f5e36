import FoundationEssentials
package import Operations
import POSIX
import Sending

extension OperationOwner {
    package static var currentAuthor: String {
        let environment = ProcessInfo.processInfo.environment
        // In CI, the runner's account does not identify the user who started the pipeline.
        let names = ["GITHUB_ACTOR", "GITLAB_USER_LOGIN"]
        let user = names.lazy.compactMap { environment[$0] }.first { !$0.isEmpty }
        return "\(user ?? ProcessInfo.processInfo.userName)@\(ProcessInfo.processInfo.hostName)"
    }

    /// Records the current user as the author of this process's releases.
    package static func signReleases() { ReleaseAuthor.use { currentAuthor } }

    /// Returns the owner of an operation that this process starts now.
    package static func current() -> OperationOwner {
        OperationOwner(author: currentAuthor, startedAt: .now)
    }
}
