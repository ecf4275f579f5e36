import Localization
import SwarmModel

/// A risk that follows from the effect of a write, whichever command sends the write.
///
/// It is a note, or it needs the user's consent.
struct Hazard {
    let cause: Risk.Cause
    let text: LocalizedText
    /// The safe alternative, or `nil` for a note.
    let remedy: LocalizedText?

    init(_ cause: Risk.Cause, _ text: LocalizedText, unless remedy: LocalizedText? = nil) {
        self.cause = cause
        self.text = text
        self.remedy = remedy
    }
}
