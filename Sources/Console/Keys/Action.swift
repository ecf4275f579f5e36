import Cells

/// Something a key does: one entry of the list that keys, hints, help and docs come from.
///
/// A class, since each frame lists and sorts the actions of its screen.
final class Action: Sendable {
    /// What an action may do to the cluster.
    enum Risk: String, Hashable, Sendable, CaseIterable {
        /// Only looks.
        case none
        /// Changes the cluster, and can be changed back.
        case change
        /// Ends something for good.
        case destroy
    }

    /// A stable name, such as `node.drain`.
    let id: String
    let title: LocalizedText
    /// A short title for the hint bar; `nil` keeps it out of there.
    let hint: LocalizedText?
    /// The keys it has, unless the user gives it others.
    let keys: [Key]
    let contexts: [KeyGroup]
    let risk: Risk
    /// The docker command that does or shows the same; empty for moving about.
    let docker: String
    /// Whether it is about the selected object, where it is a key of a list of objects.
    let isAboutSelection: Bool
    /// Whether it is refused without a selected object; one that the zones have is not.
    let needsSelection: Bool
    let isOnEnter: Bool
    /// Whether it takes one object only, while others are marked.
    let isForOne: Bool
    /// Why it cannot be done now, beyond what holds for everything; `nil` when it can.
    let refusal: @Sendable (ActionContext) -> LocalizedText?
    let perform: @Sendable (inout ConsoleModel) -> [ConsoleEffect]

    init(
        _ id: String,
        _ title: LocalizedText,
        hint: LocalizedText? = nil,
        keys: [Key],
        in contexts: [KeyGroup],
        risk: Risk = .none,
        docker: String = "",
        isAboutSelection: Bool = true,
        isForOne: Bool = false,
        refusal: @escaping @Sendable (ActionContext) -> LocalizedText? = { _ in nil },
        perform: @escaping @Sendable (inout ConsoleModel) -> [ConsoleEffect]
    ) {
        self.id = id
        self.title = title
        self.hint = hint
        self.keys = keys
        self.contexts = contexts
        self.risk = risk
        self.docker = docker
        self.isAboutSelection = isAboutSelection
        needsSelection =
            isAboutSelection && !contexts.contains(.zones)
            && contexts.contains(where: Self.aboutObjects.contains)
        isOnEnter = keys.contains(.enter)
        self.isForOne = isForOne
        self.refusal = refusal
        self.perform = perform
    }

    private static let aboutObjects: [KeyGroup] = [
        .nodes, .services, .service, .tasks, .stacks, .networks, .configs, .secrets, .volumes,
        .images, .objects,
    ]

    /// The same with the keys that the user has given it.
    func rebound(to keys: [Key]) -> Action {
        Action(
            id,
            title,
            hint: hint,
            keys: keys,
            in: contexts,
            risk: risk,
            docker: docker,
            isAboutSelection: isAboutSelection,
            isForOne: isForOne,
            refusal: refusal,
            perform: perform
        )
    }
}

/// All actions there are, and how a key finds its own.
enum ActionRegistry {
    static let all: [Action] =
        GlobalActions.all + ListActions.all + TableActions.all + DeckActions.all
        + NodeActions.all + ZoneActions.all + ServiceActions.all + TaskActions.all
        + NetworkActions.all
        + ObjectActions.all + LiveActions.all
        + RolloutActions.all + LogActions.all + TextActions.all + JumpActions.all
        + SwarmActions.all + ViewStateActions.all + ForecastActions.all + DrainActions.all
        + RebalanceActions.all + CheckActions.all + ForwardActions.all
        + NodeStorageActions.all + UsageActions.all
        + PastActions.all + TabActions.all + LessonActions.all
}
