/// The rule for the undo of a stack, written without any of skep's code.
///
/// A release is a tag, and only the tag `crash` fails.
package struct UndoModel: Sendable {
    package struct Service: Hashable, Sendable {
        package var tag: String
        package var replicas: Int

        package init(tag: String, replicas: Int = 1) {
            self.tag = tag
            self.replicas = replicas
        }
    }

    package typealias Stack = [String: Service]

    package struct Prediction: Sendable {
        /// The stack after the undo, which is the live one if the undo must refuse.
        package let stack: Stack
        /// Whether skep depends on Swarm's short history, and so may ask instead.
        package let involvesOtherClient: Bool
        fileprivate let count: Int
    }

    private enum Action { case deployment, undo }

    private struct Entry {
        let before: Stack
        let sent: Stack
        let isRecorded: Bool
        let isComplete: Bool
        /// Whether skep deployed it, and Swarm rolled one of its releases back.
        let isAttempt: Bool
        /// The services whose release the next deployment replaced before it had run.
        var overtaken: Set<String> = []

        var released: [String] { sent.keys.filter { sent[$0]?.tag != before[$0]?.tag } }

        var hasFailed: Bool {
            !isComplete || !overtaken.isEmpty
                || sent.contains { name, service in
                    service.tag == "crash" && before[name]?.tag != "crash"
                }
        }
    }

    /// The entries that are in effect, after a first deployment that worked.
    private var entries: [Entry] = []
    /// The action that the services have yet to converge on.
    private var running: Action?
    /// Whether the newest deployment has failed, and has rolled itself back.
    private var isRolledBack = false

    package init() {}

    package var isEmpty: Bool { entries.isEmpty }

    /// Adds a deployment, where `sent` has only the changes that the engine accepted.
    package mutating func deploy(
        from before: Stack,
        to sent: Stack,
        isRecorded: Bool,
        isComplete: Bool = true,
        isRolledBackBySwarm: Bool = false
    ) {
        let entry = Entry(
            before: before,
            sent: sent,
            isRecorded: isRecorded,
            isComplete: isComplete,
            isAttempt: isRecorded && isRolledBackBySwarm
        )
        if running == .deployment, let last = entries.indices.last {
            entries[last].overtaken = Set(entries[last].released).intersection(entry.released)
        }
        entries.append(entry)
        running = .deployment
        isRolledBack = false
    }

    /// Adds a deployment that fails and rolls itself back.
    package mutating func deployAndRollBack() { isRolledBack = true }

    /// Ends the last action, so that the next one does not overlap with it.
    package mutating func converge() { running = nil }

    /// An undo takes the newest entry, and the failed entries directly before it.
    ///
    /// An entry has also failed if it ran with a crashing release that the undo must skip. The undo
    /// changes nothing during a rollback, after an automatic one, or if a service would skip a
    /// release that worked. The releases of a single attempt do not count.
    package func predictUndo(of live: Stack) -> Prediction {
        let unchanged = Prediction(stack: live, involvesOtherClient: false, count: 0)
        if running == .undo || isRolledBack { return unchanged }
        var taken: [Entry] = []
        var stack = live
        var skipped: [String] = []
        for entry in entries.reversed() {
            guard taken.isEmpty || entry.hasFailed || skipped.contains(where: hasWorked) else {
                break
            }
            taken.append(entry)
            Self.revert(entry, in: &stack)
            skipped = stack.keys.filter { stack[$0]?.tag == "crash" && live[$0]?.tag != "crash" }
        }
        guard skipped.isEmpty else { return unchanged }
        // Undoing another client's entry never removes a service.
        for (name, service) in live where stack[name] == nil {
            let creator = taken.first { $0.before[name] == nil }
            if creator?.isRecorded == false || taken.first?.isRecorded == false {
                stack[name] = service
            }
        }
        let hasOneFailure = taken.count(where: \.hasFailed) == 1
        for entry in taken where !(entry.isAttempt && hasOneFailure) {
            for name in entry.released where !entry.overtaken.contains(name) && live[name] != nil {
                let kept = ["crash", live[name]?.tag, stack[name]?.tag]
                if !kept.contains(entry.sent[name]?.tag) { return unchanged }
            }
        }
        let needsOtherClient =
            taken.contains { !$0.isRecorded } || entries.contains { !$0.isRecorded && $0.hasFailed }
        return Prediction(stack: stack, involvesOtherClient: needsOtherClient, count: taken.count)
    }

    package mutating func undo(as prediction: Prediction) {
        guard prediction.count > 0 else { return }
        entries.removeLast(prediction.count)
        running = .undo
    }

    private func hasWorked(_ name: String) -> Bool {
        entries.compactMap { $0.before[name]?.tag }.contains { $0 != "crash" }
    }

    /// Restores each value that is still what the entry sent.
    private static func revert(_ entry: Entry, in stack: inout Stack) {
        for (name, before) in entry.before {
            guard let sent = entry.sent[name] else {
                stack[name] = stack[name] ?? before
                continue
            }
            if stack[name]?.tag == sent.tag { stack[name]?.tag = before.tag }
            if stack[name]?.replicas == sent.replicas { stack[name]?.replicas = before.replicas }
        }
        for (name, sent) in entry.sent where entry.before[name] == nil {
            if stack[name]?.tag == sent.tag { stack[name] = nil }
        }
    }
}
