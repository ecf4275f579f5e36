import Localization
import SwarmModel

/// A risk that follows from a ``WriteEffect``, whichever command sends the write.
struct Hazard {
    enum Level {
        /// The user should know, and may well want it.
        case notable
        /// docker causes the same harm, so only a command that promises more refuses.
        case harmful
        /// A working task would get a release that has failed or was not promoted.
        case unacceptable
    }

    enum Response { case ignore, warn, refuse }

    let level: Level
    let cause: Risk.Cause
    let text: LocalizedText
    let remedy: LocalizedText

    init(_ level: Level, _ cause: Risk.Cause, _ text: LocalizedText, remedy: LocalizedText = "") {
        self.level = level
        self.cause = cause
        self.text = text
        self.remedy = remedy
    }

    func response(to requester: Requester) -> Response {
        // The plan of a deployment lists each job that it runs.
        if cause == .rerun, requester.operation == .deployment { return .ignore }
        let actsLikeDocker = requester.followsDocker || requester.operation == .deployment
        return switch level {
        case .notable: .warn
        case .harmful: actsLikeDocker ? .warn : .refuse
        case .unacceptable: .refuse
        }
    }
}
