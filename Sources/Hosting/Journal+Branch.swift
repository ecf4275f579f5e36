import Basics
import FoundationEssentials
import SwarmModel

extension Journal {
    /// Makes an earlier World the newest one: what came after it is forgotten.
    ///
    /// The journal as it was is kept beside it, as a file of its own, unless it is in memory.
    ///
    /// - Returns: the kept file's path; `nil` if there is none.
    /// - Throws: ``HostingError``; then nothing was changed.
    func branch(at snapshot: JournalSnapshot) throws(HostingError) -> String? {
        let kept = try keepCopy()
        let sequence = SQLValue.integer(Int64(snapshot.sequence))
        try write { database in
            try database.run("DELETE FROM inputs WHERE sequence > ?", [sequence])
            try database.run(
                "DELETE FROM snapshots WHERE sequence > ? OR (id > 1 AND moment > ?)",
                [sequence, .integer(snapshot.moment.nanoseconds)]
            )
            try database.insert(snapshot)
            try database.setMeta("sequence", sequence)
            try database.setMeta("clock", .integer(snapshot.moment.nanoseconds))
        }
        return kept
    }

    /// Goes on from the last World that can be made, where what came after it cannot be read.
    ///
    /// - Returns: what was lost, and where the damaged journal is kept; words for the user.
    func goOn(
        from snapshot: JournalSnapshot,
        despite damage: String
    ) throws(HostingError) -> String {
        let sequence = SQLValue.integer(Int64(snapshot.sequence))
        let lost = try read { database in
            try database.value("SELECT count(*) FROM inputs WHERE sequence > ?", [sequence])?
                .integer
        }
        let kept = try branch(at: snapshot) ?? path
        return "\(path) was damaged: \(damage). The cluster is as it was after command "
            + "\(snapshot.sequence); later ones are lost (\(lost ?? 0) that are still written down). The "
            + "journal as it was is kept in \(kept)"
    }

    /// Copies the journal to a file beside it that is not there yet.
    func keepCopy(as what: String = "branch") throws(HostingError) -> String? {
        guard isOnDisk else { return nil }
        var number = 1
        while FileManager.default.fileExists(atPath: "\(path).\(what)-\(number)") { number += 1 }
        let copy = "\(path).\(what)-\(number)"
        // Nobody else may read it, not even while it is written: an empty file is written into.
        guard
            FileManager.default.createFile(
                atPath: copy,
                contents: nil,
                attributes: [.posixPermissions: 0o600]
            )
        else { throw .storage(path: copy, reason: "it cannot be made") }
        try copyWhole(to: copy)
        return copy
    }
}
