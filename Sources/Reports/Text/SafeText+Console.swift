package import Basics

extension String {
    /// The text sanitized for display.
    package var safe: SafeText { SafeText(sanitizing: self) }
}

extension SafeText {
    package static let space: SafeText = " "
}
