import Basics
import FoundationEssentials
import Operations
import POSIX

extension OperationOwner {
    static var currentAuthor: String {
        let environment = ProcessInfo.processInfo.environment
        // In CI, the runner's account does not identify the user who started the pipeline.
        let names = ["GITHUB_ACTOR", "GITLAB_USER_LOGIN"]
        let user = names.lazy.compactMap { environment[$0] }.first { !$0.isEmpty }
        return "\(user ?? ProcessInfo.processInfo.userName)@\(ProcessInfo.processInfo.hostName)"
    }

    /// Returns the owner of an operation that this process starts now.
    static func current() -> OperationOwner {
        OperationOwner(author: currentAuthor, startedAt: .now)
    }
}
