import SwarmModel

/// Something that stands out in a swarm, with why it matters and what helps.
package struct CheckFinding: Hashable, Sendable {
    /// One of the objects that it is about.
    package struct Subject: Hashable, Sendable {
        /// `node`, `service`, `task` or `network`.
        package let kind: String
        package let id: String
        package let name: String
        /// What of it stands out; may be empty.
        package let detail: LocalizedText

        init(_ reference: ObjectReference, _ name: String, _ detail: LocalizedText = "") {
            kind = ClusterState.kindWord(of: reference)
            id = reference.fullID
            self.name = name
            self.detail = detail
        }
    }

    /// Which check has found it: `moving-tag`; of a trouble of the moment, its kind.
    package let check: String
    package let severity: ClusterFinding.Severity
    package let words: LocalizedText
    package let reason: LocalizedText
    package let wayOut: LocalizedText
    package let subjects: [Subject]
}
