/// What a user wants from an undo: the last release that the test has seen working, or a refusal.
///
/// It knows nothing about deployments or about skep's rule.
package struct UndoModel: Sendable {
    /// The image tag of each service.
    package typealias Stack = [String: String]

    package enum Fault: Equatable, Sendable {
        /// The service has a release that has never worked, or that was undone before.
        case badRelease(service: String)
        /// The service has skipped a release that worked.
        case tooFar(service: String, skipped: String)
        /// The stack has never had these releases at the same time.
        case newCombination
    }

    /// The releases of each service that have worked and were not undone, oldest first.
    private var worked: [String: [String]] = [:]
    private var combinations: Set<Stack> = []

    package init() {}

    /// Records a stack, in which all replicas of the `working` services run their release.
    package mutating func observe(_ stack: Stack, working: some Sequence<String>) {
        combinations.insert(stack)
        for name in working {
            guard let tag = stack[name], worked[name]?.last != tag else { continue }
            worked[name, default: []].append(tag)
        }
    }

    package func lastGoodRelease(of name: String, before tag: String?) -> String? {
        worked[name]?.last { $0 != tag }
    }

    /// Judges an undo of some services.
    ///
    /// A refusal changes nothing, and so is never a fault.
    package func fault(from before: Stack, to after: Stack) -> Fault? {
        for (name, tag) in after.sorted(by: <) where tag != before[name] {
            guard worked[name]?.contains(tag) == true,
                let good = lastGoodRelease(of: name, before: before[name])
            else {
                return .badRelease(service: name)
            }
            if tag != good { return .tooFar(service: name, skipped: good) }
        }
        return nil
    }

    /// Judges the undo of a stack, which is all or nothing apart from added services.
    package func stackFault(from before: Stack, to after: Stack) -> Fault? {
        let isKnown = combinations.contains { known in
            after.allSatisfy { name, tag in known[name] == nil || known[name] == tag }
        }
        return fault(from: before, to: after)
            ?? (isKnown || before == after ? nil : .newCombination)
    }

    /// The same model, in which a release has never worked.
    package func omitting(_ tag: String, of name: String) -> UndoModel {
        var model = self
        model.worked[name]?.removeAll { $0 == tag }
        return model
    }

    /// Forgets the undone releases, because another undo goes further back.
    package mutating func undo(from before: Stack, to after: Stack) {
        for (name, tag) in before where after[name] != tag {
            var releases = worked[name] ?? []
            if let restored = releases.lastIndex(where: { $0 == after[name] }) {
                releases.removeSubrange((restored + 1)...)
            } else if releases.last == tag {
                releases.removeLast()
            }
            worked[name] = releases
        }
    }
}
