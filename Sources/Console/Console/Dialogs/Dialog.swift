import Operations
import Basics
import Cells
import Localization
import Reports

/// One change in a dialog, with the version of its object that the user saw.
struct DialogItem: Sendable {
    let change: Change
    /// The object's name, kept in case the object is removed.
    let name: String
    /// The version that was shown to the user.
    private(set) var version: UInt64
    /// The object as it was shown to the user.
    private(set) var known: RowSubject?
    fileprivate(set) var contents: DialogContent

    init(_ change: Change, contents: DialogContent, cluster: ClusterState) {
        self.change = change
        self.contents = contents
        name = change.subject.map { cluster.name(of: $0).string } ?? ""
        version = change.subject.flatMap { cluster.version(of: $0) } ?? 0
        known = change.subject.flatMap { cluster.subject($0) }
    }

    /// Whether the change will be applied if the user confirms.
    var isPossible: Bool { contents.rejection == nil && contents.action != nil }

    /// Updates the item to the latest version.
    ///
    /// Returns the changed fields, or `nil` if the object no longer exists.
    mutating func check(against cluster: ClusterState) -> [String]? {
        guard let subject = change.subject else { return [] }
        guard let current = cluster.version(of: subject), let object = cluster.subject(subject)
        else { return nil }
        guard current != version else { return [] }
        let fields = cluster.differences(from: known, to: object)
        known = object
        version = current
        // No service label affects the number of replicas.
        if case .scale = change { return fields.filter { !$0.hasPrefix("deploy.labels") } }
        return fields
    }
}

/// A confirmation dialog for one or more changes, which tracks whether other clients modify their
/// objects.
struct Dialog: Sendable {
    enum Focus: Hashable, Sendable {
        case field, cancel, accept
        /// The button for the alternative action.
        case alternative
        case canary
        /// The button for one of ``DialogContent/offers``.
        case offer(Int)
    }

    private(set) var parts: [DialogItem]
    /// The key or command line that opened the dialog, for the operation log.
    let origin: SafeText
    var field: LineEditor
    /// The field's text before any edit, which separates the user's changes from other clients'.
    private(set) var originalInput: String
    /// Until the user enters something, the field follows changes by other clients.
    private var hasUserInput: Bool
    var focus: Focus
    /// Whether the user may not have read the current contents.
    ///
    /// If so, the first Enter is ignored.
    private(set) var isUnread = false
    /// Whether the user has moved the focus.
    private(set) var hasMoved = false
    /// Messages shown at the top of the dialog, such as the fields that changed while it was open.
    private(set) var notice: [String] = []
    var scroll = 0
    var showsDetails = false
    /// Whether the user has already pressed Enter once while the forecast was late.
    var skipsForecast = false
    /// Whether the dialog received keys that look like text for another program.
    private(set) var hasStrayText = false
    private(set) var contents: DialogContent

    /// Creates a dialog for at least one change.
    init(
        _ changes: [Change],
        input: String?,
        originalInput: String? = nil,
        origin: SafeText,
        cluster: ClusterState
    ) {
        var reader = DialogBuilder(cluster: cluster, changes: changes)
        self.originalInput = originalInput ?? reader.commonInput(for: changes)
        hasUserInput = input != nil
        reader.originalInput = self.originalInput
        let field = LineEditor(
            input ?? self.originalInput,
            isSelected: changes.allSatisfy(\.replacesInput),
            isImage: changes.allSatisfy(\.editsImage)
        )
        parts = changes.map {
            DialogItem(
                $0,
                contents: reader.admittedContents(of: $0, input: field.text),
                cluster: cluster
            )
        }
        self.field = field
        self.origin = origin
        contents = DialogContent(of: parts)
        focus = .field
        if !hasField { focus = isReady && !contents.needsAcceptance ? .accept : .cancel }
    }

    /// The dialog for a recording, without the details, whose docker command has all the values.
    var withoutCredentials: Dialog {
        var mask = CredentialMask()
        var masked = self
        masked.showsDetails = false
        masked.field = LineEditor(mask.text(field.text))
        masked.contents.title = LocalizedText(named: mask.text(contents.title.localized))
        masked.contents.lines = contents.lines.map { line in
            let text = mask.change(line.text.string)
            return text == line.text.string ? line : Line(text)
        }
        return masked
    }

    /// The change, if there is only one.
    var change: Change? { parts.count == 1 ? parts.first?.change : nil }

    /// The alternative action, if its button has the focus.
    var chosenAlternative: AlternativeAction? { focus == .alternative ? contents.alternative : nil }

    var hasField: Bool { contents.fieldLabel != nil || contents.confirmName != nil }

    /// The docker command that is equivalent to pressing Enter.
    var docker: QuotedCommand { chosenAlternative?.docker ?? contents.docker }
    var dockerLine: String { docker.text }

    /// Whether the change is allowed and all required input is valid.
    var isReady: Bool {
        guard contents.rejection == nil, contents.fieldError == nil,
            parts.contains(where: \.isPossible)
        else { return false }
        return contents.confirmName.map { $0 == field.text } ?? true
    }

    /// Rebuilds the contents after a key press or a snapshot.
    mutating func refresh(in cluster: ClusterState) {
        var reader = DialogBuilder(cluster: cluster, changes: parts.map(\.change))
        if field.text != originalInput { hasUserInput = true }
        if !hasUserInput {
            originalInput = reader.commonInput(for: parts.map(\.change))
            if field.text != originalInput {
                field = LineEditor(
                    originalInput,
                    isSelected: field.isSelected,
                    isImage: parts.allSatisfy(\.change.editsImage)
                )
            }
        }
        reader.originalInput = originalInput
        for index in parts.indices {
            parts[index].contents = reader.admittedContents(
                of: parts[index].change,
                input: field.text
            )
        }
        let neededAcceptance = contents.needsAcceptance
        contents = DialogContent(of: parts)
        if case .offer(let index) = focus, index >= contents.offers.count { focus = .cancel }
        if isArmed, !buttons.contains(focus) || contents.needsAcceptance && !neededAcceptance {
            focus = .cancel
        }
        if focus == .cancel, isReady, !hasField, !hasMoved, !contents.needsAcceptance {
            focus = .accept
            isUnread = true
        }
    }

    /// Whether the field is a number of replicas.
    var hasCount: Bool {
        if case .scale? = parts.first?.change.base { hasField } else { false }
    }

    /// Whether `y` and `n` answer the dialog, because it has no third button and nothing to type.
    var takesYesOrNo: Bool { !hasField && !hasStrayText && buttons == [.cancel, .accept] }

    /// `y` accepts no risk to the cluster.
    var takesYes: Bool {
        if case .quit(let work, _)? = change { return takesYesOrNo && work.isEmpty }
        return takesYesOrNo && !contents.needsAcceptance
    }

    /// Changes the count of a scale dialog by one, and returns whether the key does that.
    mutating func stepCount(with key: Key, in cluster: ClusterState) -> Bool {
        var steps: [Key: Int] = [.character("+"): 1, .character("-"): -1]
        // The details can be long, so the arrow keys scroll them.
        if !showsDetails { steps.merge([.up: 1, .down: -1]) { $1 } }
        guard hasCount, !hasStrayText,
            let step = steps[key], let count = Int32(field.text)
        else { return false }
        field = LineEditor("\(max(0, Int(count) + step))", isSelected: true)
        refresh(in: cluster)
        return true
    }

    /// Prevents a dialog that opens or changes during typing from being confirmed by accident.
    mutating func markUnread() { isUnread = true }
    mutating func markRead() { isUnread = false }

    /// Whether Enter confirms the change.
    var isArmed: Bool { focus != .field && focus != .cancel }

    /// Compares the objects with the latest state.
    ///
    /// If one changed, the dialog shows the differences and must be confirmed again.
    ///
    /// If all objects were removed, the dialog stays open with a notice, so that typed keys do not
    /// reach the screen underneath.
    mutating func check(against cluster: ClusterState) {
        var kept: [DialogItem] = []
        var changed: [String] = []
        for var part in parts {
            let name = part.name
            guard let fields = part.check(against: cluster) else {
                changed.append(localized("\(name) no longer exists"))
                continue
            }
            changed += parts.count == 1 ? fields : fields.map { "\(name): \($0)" }
            kept.append(part)
        }
        guard !kept.isEmpty else { return end(in: cluster) }
        if !changed.isEmpty {
            notice = changed
            isUnread = true
        }
        parts = kept
        refresh(in: cluster)
    }

    /// Leaves only Cancel available, after all objects were removed.
    private mutating func end(in cluster: ClusterState) {
        let title = contents.title
        refresh(in: cluster)
        contents.title = title
        focus = .cancel
    }

    mutating func show(_ message: [String]) { notice = message }

    /// Moves the focus to Cancel, so that the Enter at the end of the text changes nothing.
    mutating func rejectStrayText() {
        (focus, hasMoved, hasStrayText) = (.cancel, true, true)
    }

    /// Highlights Cancel instead of a drain whose tasks cannot move, unless the user has chosen a button.
    mutating func avoidBlockedDrain() {
        guard case .safeDrain? = parts.first?.change, focus == .accept, !hasMoved else { return }
        (focus, hasMoved) = (.cancel, true)
    }

    /// In a lesson file, Enter presses docker's drain, and Tab leads to the one that moves tasks first.
    mutating func focusAsInLessons() {
        if case .drainNow? = contents.alternative, isReady { focus = .alternative }
    }

    /// Whether Enter in the field confirms the dialog.
    var confirmsFromField: Bool { isReady && !contents.needsAcceptance }

    mutating func keepFocus() { hasMoved = true }

    /// The buttons that can be pressed, from left to right.
    ///
    /// An offer can also be the way around a rejection.
    var buttons: [Focus] {
        let hasOffers = isReady || contents.rejection != nil
        return ordered(lessonButtons, hasOffers ? contents.offers.indices.map(Focus.offer) : [])
    }

    /// Puts the offers after the dialog's own buttons, or directly after Cancel if they end a refused release.
    func ordered<Button>(_ own: [Button], _ offers: [Button]) -> [Button] {
        contents.refusedRelease != nil ? own.prefix(1) + offers + own.dropFirst() : own + offers
    }

    /// The buttons that lesson files know, which count the presses of Tab.
    private var lessonButtons: [Focus] {
        guard isReady else { return [.cancel] }
        return [.cancel, .accept] + (contents.alternative == nil ? [] : [.alternative])
            + (contents.offersCanary ? [.canary] : [])
    }

    /// The button that Enter presses, or the field while its text is invalid.
    var highlighted: Focus {
        guard focus == .field, isReady else { return focus }
        return contents.needsAcceptance ? .cancel : .accept
    }

    /// Highlights the next button to the right, or to the left for a negative step.
    ///
    /// With `entersField`, the field gets the keys whenever the main button is highlighted.
    mutating func moveFocus(by step: Int, entersField: Bool) {
        moveFocus(
            from: highlighted,
            by: step,
            in: buttons + (hasField && !confirmsFromField ? [.field] : [])
        )
        if focus == .accept, hasField, entersField, confirmsFromField { focus = .field }
    }

    /// Moves the focus in the order that lesson files rely on, which has the field before Cancel.
    mutating func moveLessonFocus(by step: Int) {
        var order = (hasField ? [.field] : []) + lessonButtons
        if case .allAtOnce? = contents.alternative { order.removeAll { $0 == .alternative } }
        if case .drainNow? = contents.alternative, isReady {
            order = [.cancel, .alternative, .accept]
        }
        moveFocus(from: focus, by: step, in: order)
    }

    private mutating func moveFocus(from start: Focus, by step: Int, in order: [Focus]) {
        (hasMoved, isUnread, hasStrayText) = (true, false, false)
        let index = order.firstIndex(of: start) ?? 0
        focus = order[(index + step + order.count) % order.count]
    }
}

extension DialogContent {
    /// The contents of a whole dialog, whose button names the consent that any of its changes needs.
    fileprivate init(of parts: [DialogItem]) {
        self.init(merging: parts)
        if needsAcceptance, rejection == nil { verb = "\(verb) anyway" }
    }

    /// Merges the contents of several changes, prefixing each line with its object's name.
    private init(merging parts: [DialogItem]) {
        guard parts.count > 1, let first = parts.first else {
            self = parts.first?.contents ?? DialogBuilder.gone("object")
            return
        }
        let possible = parts.filter(\.isPossible)
        let kind = first.change.subject.map { ClusterState.kindWord(of: $0) } ?? "object"
        let count = Amount.count(parts.count, kind)
        // The changes from one typed docker command line all carry that line, so list it only once.
        var seen: Set<QuotedCommand> = [""]
        let commands = possible.map(\.contents.docker).filter { seen.insert($0).inserted }
        self.init(
            title: "\(first.contents.verb) \(count)",
            docker: .joining(commands, with: " && "),
            verb: first.contents.verb
        )
        explanation = first.contents.explanation
        isDestructive = first.contents.isDestructive
        needsAcceptance = possible.contains(where: \.contents.needsAcceptance)
        dangers = Self.named(parts, \.dangers)
        if parts.contains(where: { $0.contents.confirmName != nil }) { confirmName = count }
        lines = Self.named(parts) { contents in
            contents.lines.filter { !$0.isEmpty }
                + (contents.rejection.map { [Line("✗ skipped: \($0)", .bad)] } ?? [])
        }
        fieldLabel = parts.lazy.compactMap(\.contents.fieldLabel).first
        guard possible.isEmpty else { return }
        fieldError = parts.lazy.compactMap(\.contents.fieldError).first
        if fieldLabel == nil || parts.allSatisfy({ $0.contents.rejection != nil }) {
            rejection = "none of these changes can be applied"
        }
    }

    /// Returns each distinct line once, after the names of the objects that have it.
    private static func named(_ parts: [DialogItem], _ lines: (DialogContent) -> [Line]) -> [Line] {
        var names: [Line: [String]] = [:]
        for part in parts {
            for line in lines(part.contents).uniqued() {
                names[line, default: []].append(part.name)
            }
        }
        return parts.flatMap { lines($0.contents) }.uniqued().map { line in
            [Span((names[line] ?? []).joined(separator: ", ") + ": ", .accent)] + line
        }
    }
}
