import Basics
import SwarmModel

/// The page that shows the update of a service or stack slot by slot.
struct RolloutPage: Sendable {
    /// A service or a stack.
    let subject: ObjectReference
    /// Whether the rollout is below the list of the Updates view.
    var isPreview = false
    var top = 0
    /// Whether the view follows the slots in progress.
    ///
    /// Scrolling disables this.
    var follows = true
}
