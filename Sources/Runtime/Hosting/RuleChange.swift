import Basics
import SwarmModel
import SwarmWorld

/// The point at which a saved cluster switched to a newer version of the simulation rules.
///
/// The journal stores this point so that earlier commands are always replayed under the old rules.
struct RuleChange: Hashable, Sendable {
    let rules: RuleVersion
    /// The sequence number of the last command that ran under the old rules.
    let sequence: UInt64
    let moment: Moment

    /// The stored form: the rules version, the sequence number and the time in nanoseconds.
    var text: String { "\(rules.rawValue) \(sequence) \(moment.nanoseconds)" }

    init(to rules: RuleVersion, after sequence: UInt64, at moment: Moment) {
        self.rules = rules
        self.sequence = sequence
        self.moment = moment
    }

    init?(_ text: String) {
        let fields = text.split(separator: " ")
        guard fields.count == 3, let version = Int(fields[0]).flatMap(RuleVersion.init),
            let sequence = UInt64(fields[1]), let moment = Int64(fields[2])
        else { return nil }
        self.init(to: version, after: sequence, at: Moment(nanoseconds: moment))
    }

    /// Returns whether the snapshot may predate this change.
    func comes(after snapshot: JournalSnapshot) -> Bool {
        sequence >= snapshot.sequence && moment >= snapshot.moment
    }

    /// Switches the cluster to the new simulation rules, unless it already uses them.
    func apply(to world: inout World) {
        guard world.rules < rules else { return }
        _ = world.apply(.timePassed, at: moment)
        world.rules = rules
    }
}
