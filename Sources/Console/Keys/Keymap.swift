package import Cells

/// Which key does what: the console's own keys, what the user has put in their place, and plugins.
package struct Keymap: Sendable {
    /// Keys instead of an action's own, by its id; none = no key.
    package let overrides: [String: [Key]]
    package let plugins: [Plugin]
    /// All actions, with the keys that they have now.
    let all: [Action]
    /// Of several that a screen has, the last one gets the key.
    private let byKey: [Key: [Action]]
    private let byID: [String: Action]
    /// The most special ones first.
    private let bySurface: [ScreenKind: [Action]]
    /// Those of them that a bar may hint at.
    private let withHints: [ScreenKind: [Action]]

    /// Actions whose default key was free in an earlier release.
    ///
    /// A user's own binding keeps that key.
    private static let yielding = ["service.pause"]

    /// The keys as they come.
    package static let standard = Keymap()

    package init(overrides: [String: [Key]] = [:], plugins: [Plugin] = []) {
        self.overrides = overrides
        self.plugins = plugins
        let userKeys = Set(overrides.values.joined()).union(plugins.flatMap(\.action.keys))
        let all =
            ActionRegistry.all.map { action in
                if let keys = overrides[action.id] { return action.rebound(to: keys) }
                let yields =
                    Self.yielding.contains(action.id) && !userKeys.isDisjoint(with: action.keys)
                return yields ? action.rebound(to: []) : action
            } + plugins.map(\.action)
        var byKey: [Key: [Action]] = [:]
        var byContext: [KeyGroup: [Int]] = [:]
        for (index, action) in all.enumerated() {
            for key in action.keys { byKey[key, default: []].append(action) }
            for context in action.contexts { byContext[context, default: []].append(index) }
        }
        var bySurface: [ScreenKind: [Action]] = [:]
        for surface in ScreenKind.allCases {
            var isListed = [Bool](repeating: false, count: all.count)
            var actions: [Action] = []
            for context in surface.contexts.reversed() {
                for index in byContext[context] ?? [] where !isListed[index] {
                    isListed[index] = true
                    actions.append(all[index])
                }
            }
            bySurface[surface] = actions
        }
        self.all = all
        self.byKey = byKey
        self.bySurface = bySurface
        withHints = bySurface.mapValues { actions in
            actions.filter { $0.hint != nil && !Self.standing.contains($0.id) }
        }
        byID = Dictionary(all.map { ($0.id, $0) }) { first, _ in first }
    }

    /// Actions of a surface; the most special ones first.
    func actions(on surface: ScreenKind) -> [Action] { bySurface[surface] ?? [] }

    /// Actions of a surface as a bar of that width hints at them; the help lists all.
    ///
    /// The user's own come first, but leave room for the others where it is short. What enter does
    /// is followed by what matters now, and what cannot be done stands last.
    func hinted(on surface: ScreenKind, width: Int, in situation: ActionContext) -> [HintedAction] {
        let steps = situation.nextSteps
        var (own, entering, next) = ([HintedAction](), [HintedAction](), [HintedAction]())
        var (possible, refused) = ([HintedAction](), [HintedAction]())
        let isThere = situation.hasSelectedObject
        for action in withHints[surface] ?? [] {
            let isRefused = action.whyNot(in: situation, hasObject: isThere) != nil
            let item = HintedAction(action: action, isRefused: isRefused)
            if !plugins.isEmpty, action.id.hasPrefix(Plugin.idPrefix) {
                if width >= 120 || own.count < 2 { own.append(item) }
            } else if action.isOnEnter {
                entering.append(item)
            } else if steps.contains(action.id) {
                next.append(item)
            } else if isRefused {
                refused.append(item)
            } else {
                possible.append(item)
            }
        }
        own += entering
        for step in steps { own += next.filter { $0.action.id == step } }
        return own + possible + refused
    }

    /// What every bar ends with.
    static let standing = ["command", "help"]

    func action(for key: Key, on surface: ScreenKind) -> Action? {
        let places = surface.contexts
        return byKey[key]?.last { $0.works(in: places) }
    }

    /// The keys of an action as hints write them.
    func words(for id: String) -> String {
        byID[id]?.keys.first?.description ?? ""
    }

    /// The ids that keys can be put to.
    package static var actionIDs: [String] { ActionRegistry.all.map(\.id) }

    /// The places that a plugin can be in.
    package static var pluginPlaces: [String] { Plugin.places.map(\.rawValue) }

    /// Keys that two actions want on one screen, which must not be.
    package var conflicts: [KeyConflict] {
        var found: [KeyConflict] = []
        for surface in ScreenKind.allCases {
            let contexts = Set(surface.contexts)
            var owners: [Key: String] = [:]
            for action in all where action.works(in: contexts) {
                for key in action.keys {
                    if let first = owners[key] {
                        let conflict = KeyConflict(key: key, first: first, second: action.id)
                        if !found.contains(where: { $0.isAlike(conflict) }) {
                            found.append(conflict.on(surface.title))
                        }
                    } else {
                        owners[key] = action.id
                    }
                }
            }
        }
        return found
    }
}

extension Keymap: Hashable {
    package static func == (left: Keymap, right: Keymap) -> Bool {
        left.overrides == right.overrides && left.plugins == right.plugins
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(overrides)
        hasher.combine(plugins)
    }
}

/// An action as the bar of hints has it.
struct HintedAction: Equatable, Sendable {
    let action: Action
    let isRefused: Bool

    static func == (left: Self, right: Self) -> Bool {
        left.action === right.action && left.isRefused == right.isRefused
    }
}

/// One key that two actions want.
package struct KeyConflict: Hashable, Sendable {
    package let key: Key
    /// The ids of the actions.
    package let first: String
    package let second: String
    /// The first screen where they meet.
    package private(set) var screen = ""

    init(key: Key, first: String, second: String) {
        self.key = key
        self.first = first
        self.second = second
    }

    func on(_ screen: String) -> KeyConflict {
        var conflict = self
        conflict.screen = screen
        return conflict
    }

    func isAlike(_ other: KeyConflict) -> Bool {
        key == other.key && first == other.first && second == other.second
    }
}

extension Action {
    func works(in places: some Collection<KeyGroup>) -> Bool {
        contexts.contains { places.contains($0) }
    }
}
