import Basics
import FoundationEssentials
import SwarmModel

extension Journal {
    /// Rewinds the journal to a snapshot and deletes everything after it.
    ///
    /// Unless the journal is in memory, a copy of the old journal is saved next to it.
    ///
    /// - Returns: the copy's path, or `nil` if no copy was made.
    /// - Throws: ``HostingError``. Nothing is changed in that case.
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

    /// Recovers from a damaged journal by continuing from the last cluster state that can be
    /// rebuilt.
    ///
    /// - Returns: a message for the user that states what was lost and where the damaged journal is
    ///   saved.
    func proceed(
        from snapshot: JournalSnapshot,
        despite damage: String
    ) throws(HostingError) -> String {
        let sequence = SQLValue.integer(Int64(snapshot.sequence))
        let lost = try read { database in
            try database.value("SELECT count(*) FROM inputs WHERE sequence > ?", [sequence])?
                .integer
        }
        let kept = try branch(at: snapshot) ?? path
        return "\(path) was damaged: \(damage). The cluster was restored to its state after "
            + "command \(snapshot.sequence). Later commands are lost (\(lost ?? 0) still "
            + "recorded). The damaged journal is saved as \(kept)"
    }

    /// Copies the journal to a new file in the same directory.
    func keepCopy(as what: String = "branch") throws(HostingError) -> String? {
        guard isOnDisk else { return nil }
        var number = 1
        while FileManager.default.fileExists(atPath: "\(path).\(what)-\(number)") { number += 1 }
        let copy = "\(path).\(what)-\(number)"
        // Create an empty private file first, so that other users cannot read the copy while it is
        // written.
        guard
            FileManager.default.createFile(
                atPath: copy,
                contents: nil,
                attributes: [.posixPermissions: 0o600]
            )
        else { throw .storage(path: copy, reason: "the file cannot be created") }
        try copyWhole(to: copy)
        return copy
    }
}
