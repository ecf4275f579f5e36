import ClusterSession
import SwarmModel
import SwarmStore

extension LessonScene {
    /// An object of any kind: its name, and what it is like.
    struct Subject {
        let name: String
        let fact: (String) -> LessonFact?
    }

    /// Looks for objects of a kind that are as wanted.
    func verdict(on pattern: ObjectPattern) -> LessonVerdict {
        switch pattern.amount {
        case .named(let name): verdict(on: pattern, named: name)
        case .count(let number): verdict(on: pattern, count: number)
        }
    }

    private func verdict(on pattern: ObjectPattern, named name: String) -> LessonVerdict {
        let candidates = subjects(of: pattern.kind, named: name)
        var verdict = LessonVerdict()
        guard !candidates.isEmpty else {
            verdict.add(LessonFinding(false, "there is no %@ %@", pattern.kind.rawValue, name))
            return verdict
        }
        let verdicts = candidates.map { self.verdict(on: $0, pattern) }
        verdict =
            verdicts.first(where: \.holds) ?? verdicts.min { $0.missing < $1.missing } ?? verdict
        verdict.note(pause(of: pattern, among: candidates))
        return verdict
    }

    private func verdict(on subject: Subject, _ pattern: ObjectPattern) -> LessonVerdict {
        var verdict = LessonVerdict()
        if pattern.properties.isEmpty {
            verdict.add(LessonFinding(true, "%@ %@ is there", pattern.kind.rawValue, subject.name))
        }
        for property in pattern.properties {
            verdict.add(finding(on: subject, property, kind: pattern.kind))
        }
        return verdict
    }

    private func finding(
        on subject: Subject,
        _ property: LessonProperty,
        kind: ObjectPattern.Kind
    ) -> LessonFinding {
        let fact = subject.fact(property.name)
        let holds = fact?.fits(property.wanted) ?? false
        if kind == .service, property.name == "running",
            let service = store.service(named: subject.name)
        {
            return running(service, holds: holds, property.wanted)
        }
        if kind == .config, property.name == "contains" {
            let words = property.wanted.words
            return holds
                ? LessonFinding(true, "%@ contains %@", subject.name, words)
                : LessonFinding(false, "%@ does not contain %@", subject.name, words)
        }
        let value = fact?.words ?? "-"
        return holds
            ? LessonFinding(true, "%@: %@ %@", subject.name, property.name, value)
            : LessonFinding(
                false,
                "%@: %@ is %@, not %@",
                subject.name,
                property.name,
                value,
                property.wanted.words
            )
    }

    /// `3 replicas wanted, 2 running, 1 starting`.
    private func running(
        _ service: Service,
        holds: Bool,
        _ wanted: LessonProperty.Wanted
    ) -> LessonFinding {
        let counts = counts(of: service)
        let goal = wanted == .number(.all) ? "\(counts.wanted)" : wanted.words
        if holds { return LessonFinding(true, "%@: %@ running", service.name, "\(counts.running)") }
        let words =
            switch (counts.starting, counts.waiting) {
            case (0, 0): "%@: %@ wanted, %@ running"
            case (_, 0): "%@: %@ wanted, %@ running, %@ starting"
            case (0, _): "%@: %@ wanted, %@ running, %@ without a node"
            default: "%@: %@ wanted, %@ running, %@ starting, %@ without a node"
            }
        let others = [counts.starting, counts.waiting].filter { $0 > 0 }.map { "\($0)" }
        let values = [service.name, goal, "\(counts.running)"] + others
        return LessonFinding(false, words, values: values)
    }

    /// What is understood without being named: the line that tells it is short.
    private static let plainProperties: Set = ["service", "node", "image", "state", "status"]

    private func verdict(on pattern: ObjectPattern, count wanted: LessonNumber) -> LessonVerdict {
        let all = subjects(of: pattern.kind, named: "*")
        let fitting = all.count { subject in
            pattern.properties.allSatisfy { subject.fact($0.name)?.fits($0.wanted) ?? false }
        }
        let properties = pattern.properties.map { property in
            let words = property.wanted.words
            let isPlain = Self.plainProperties.contains(property.name)
            return isPlain ? words : "\(property.name) \(words)"
        }
        let what = properties.isEmpty ? "" : " (\(properties.joined(separator: ", ")))"
        let name = pattern.kind.plural + what
        var verdict = LessonVerdict()
        let holds = wanted.holds(for: fitting, of: all.count)
        verdict.note(pause(of: pattern, among: all))
        verdict.add(
            holds
                ? LessonFinding(true, "%@: %@", name, "\(fitting)")
                : LessonFinding(false, "%@: %@, wanted %@", name, "\(fitting)", "\(wanted)")
        )
        return verdict
    }

    /// When the next object will have been so for as long as wanted.
    private func pause(of pattern: ObjectPattern, among subjects: [Subject]) -> Duration? {
        guard let property = pattern.properties.first(where: { $0.name == "for" }),
            case .lasting(let wanted) = property.wanted
        else { return nil }
        return subjects.compactMap { subject in
            guard case .time(let time)? = subject.fact("for"), time < wanted else { return nil }
            return wanted - time
        }.min()
    }

    // MARK: - Objects

    private func subjects(of kind: ObjectPattern.Kind, named pattern: String) -> [Subject] {
        func fitting<Object>(
            _ objects: [Object],
            _ name: (Object) -> String,
            _ fact: @escaping (String, Object) -> LessonFact?
        ) -> [Subject] {
            objects.filter { LessonName.matches(name($0), pattern) }.map { object in
                Subject(name: name(object)) { fact($0, object) }
            }
        }
        switch kind {
        case .swarm:
            return store.nodeCount == 0 ? [] : [Subject(name: "swarm") { swarmFact($0) }]
        case .node: return fitting(store.nodes, \.displayName, fact)
        case .service:
            if !pattern.contains("*") {
                return fitting([store.service(named: pattern)].compactMap(\.self), \.name, fact)
            }
            return fitting(store.services, \.name, fact)
        case .task: return fitting(store.allTasks, \.rowName, fact)
        case .network: return fitting(store.networks, \.name, fact)
        case .secret: return fitting(store.secrets, \.name, fact)
        case .config: return fitting(store.configs, \.name, fact)
        case .volume: return fitting(store.volumes, \.name, fact)
        case .stack:
            let names = Set(store.services.compactMap(\.stack)).sorted()
            return fitting(names, \.self, stackFact)
        }
    }

    private func swarmFact(_ name: String) -> LessonFact? {
        let managers = now.managers
        switch name {
        case "managers": return .number(managers.total)
        case "reachable": return .number(managers.reachable, of: managers.total)
        case "quorum": return .flag(managers.hasQuorum)
        case "leader":
            return .text(managers.leader.flatMap { store.node($0)?.displayName } ?? "")
        case "locked": return .flag(store.cluster.spec.locksManagers)
        default: return nil
        }
    }

    private func stackFact(_ name: String, _ stack: String) -> LessonFact? {
        let services = store.services.filter { $0.stack == stack }
        switch name {
        case "services": return .number(services.count)
        case "running":
            let all = services.map { counts(of: $0) }
            return .number(
                all.reduce(0) { $0 + $1.running },
                of: all.reduce(0) { $0 + $1.wanted }
            )
        default: return nil
        }
    }

    /// Whether something was there when the step began, and was the same.
    func sinceBegin<Spec: Equatable>(_ before: Spec?, _ now: Spec) -> LessonFact {
        .text(before.map { $0 == now ? "same" : "changed" } ?? "new")
    }
}
