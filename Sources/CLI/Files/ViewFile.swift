import Console
import Procedures
import SwarmModel

/// Stores table layouts in the state directory.
enum ViewFile {
    private static var file: StateFile? { StateFile("views") }

    /// Reads the file.
    ///
    /// - Returns: the saved layouts, or the defaults and a notice if the file is unreadable.
    static func read() -> (memory: SavedLayouts, note: String?) {
        guard let file, file.exists else { return (SavedLayouts(), nil) }
        guard let text = file.text, let memory = SavedLayouts(text) else {
            return (SavedLayouts(), "\(file.path) is corrupt: using the default table layouts")
        }
        return (memory, nil)
    }

    /// Replaces the file atomically.
    ///
    /// - Returns: the error, or `nil` on success.
    static func write(_ memory: SavedLayouts) -> EngineError? {
        do {
            try file?.write(memory.text)
            return nil
        } catch {
            return EngineError(status: 500, message: "cannot save the view: \(errorText(error))")
        }
    }
}
