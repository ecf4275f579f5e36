import Foundation

/// A temporary directory that is removed when this object is released.
package final class ScratchDirectory: Sendable {
    /// The path, kept short because socket paths have a length limit.
    package let path: String

    /// - Parameter purpose: a word to include in the directory name.
    /// - Throws: a ``ProgramError`` if the directory cannot be created.
    package init(_ purpose: String) throws(ProgramError) {
        var template = Array("/tmp/skep-\(purpose)-XXXXXX".utf8CString)
        guard let made = mkdtemp(&template) else { throw ProgramError("no folder: \(errno)") }
        path = String(cString: made)
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }
}
