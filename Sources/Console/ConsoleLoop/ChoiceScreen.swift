package import Cells

/// A screen that appears before the console and ends with the user's choice.
package protocol ChoiceScreen: Sendable {
    associatedtype Response

    /// Handles a key, and returns the choice once it is confirmed.
    mutating func press(_ key: Key) -> Response?

    func view(size: Size) -> Grid
}
