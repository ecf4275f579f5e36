import ClusterSession
import PureCalls
import SwarmModel
import SwarmStore

extension LessonScene {
    /// An object of any kind, with its name and properties.
    struct Subject {
        let name: String
        let fact: (String) -> LessonFact?
    }

    /// Evaluates a pattern against the objects of its kind.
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
            let kind = pattern.kind
            var finding = existence(of: kind, named: name).unmet(absence(of: kind, named: name))
            if !pattern.properties.isEmpty {
                finding.claims = pattern.properties.map {
                    sentence(name, LessonPhrases.state($0, of: kind), kind: kind)
                }
            }
            verdict.add(finding)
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
            verdict.add(existence(of: pattern.kind, named: subject.name))
        }
        for property in pattern.properties {
            verdict.add(finding(on: subject, property, kind: pattern.kind))
        }
        return verdict
    }

    private func existence(of kind: ObjectPattern.Kind, named name: String) -> LessonFinding {
        LessonFinding(true, "%@ exists", parts: [LessonPhrases.object(kind, name)])
    }

    func absence(of kind: ObjectPattern.Kind, named name: String) -> LessonFinding {
        LessonFinding(false, "%@ must exist", parts: [LessonPhrases.object(kind, name)])
    }

    /// Puts the name of an object before a phrase, unless the phrase is about the swarm.
    private func sentence(
        _ name: String,
        _ phrase: LessonFinding,
        kind: ObjectPattern.Kind
    ) -> LessonFinding {
        kind == .swarm ? phrase : LessonFinding(true, "%@ %@", after: [name], parts: [phrase])
    }

    /// Describes one property, as in `web has 2 replicas running, but the goal is 3`.
    private func finding(
        on subject: Subject,
        _ property: LessonProperty,
        kind: ObjectPattern.Kind
    ) -> LessonFinding {
        let name = subject.name
        let claim = sentence(name, LessonPhrases.state(property, of: kind), kind: kind)
        guard let fact = subject.fact(property.name) else { return claim.unmet(claim) }
        let holds = fact.fits(property.desired)
        if let demand = LessonPhrases.phrase(property, of: kind, in: LessonPhrases.demands) {
            return holds ? claim : claim.unmet(sentence(name, demand, kind: kind))
        }
        let state = LessonPhrases.state(LessonProperty(property.name, fact.value), of: kind)
        var current = sentence(name, state, kind: kind)
        if holds {
            current.claims = [claim]
            return current
        }
        var parts = [current]
        if kind == .service, property.name == "running", let service = store.service(named: name) {
            let tasks = counts(of: service)
            if tasks.starting > 0 {
                parts.append(LessonFinding(true, "%@ starting", "\(tasks.starting)"))
            }
            if tasks.waiting > 0 {
                parts.append(LessonFinding(true, "%@ pending", "\(tasks.waiting)"))
            }
        }
        var whole = 0
        if case .number(_, let total) = fact { whole = total }
        parts.append(LessonPhrases.goal(property.desired, whole: whole))
        return claim.unmet(LessonFinding(false, "%@", parts: parts))
    }

    /// Properties that are described by their value alone, such as `web` instead of `belongs to
    /// service web`, to keep messages short.
    private static let plainProperties: Set = ["service", "node", "image", "state"]

    /// Describes how many of `whole` objects match a pattern.
    private func tally(_ number: LessonNumber, of whole: Int, _ pattern: ObjectPattern)
        -> LessonFinding
    {
        let nouns = LessonPhrases.nouns(for: pattern.kind)
        let amount = LessonPhrases.value(.number(number))
        if pattern.properties.isEmpty { return LessonFinding(true, nouns.count, parts: [amount]) }
        let filters = pattern.properties.map { property -> LessonFinding in
            Self.plainProperties.contains(property.name)
                ? LessonPhrases.value(property.desired)
                : LessonPhrases.state(property, of: pattern.kind)
        }
        // Only the last value is translated, so the count is written with symbols, such as `>= 2`.
        let count = number == .all ? "\(whole)" : number.description
        return LessonFinding(true, nouns.match, after: [count, "\(whole)"], parts: filters)
    }

    private func verdict(on pattern: ObjectPattern, count desired: LessonNumber) -> LessonVerdict {
        let all = subjects(of: pattern.kind, named: "*")
        let fitting = all.count { subject in
            pattern.properties.allSatisfy { subject.fact($0.name)?.fits($0.desired) ?? false }
        }
        var verdict = LessonVerdict()
        verdict.note(pause(of: pattern, among: all))
        let claim = tally(desired, of: all.count, pattern)
        var current = tally(.within(fitting...fitting), of: all.count, pattern)
        if desired.holds(for: fitting, of: all.count) {
            current.claims = [claim]
            verdict.add(current)
        } else {
            let goal = LessonPhrases.goal(.number(desired), whole: all.count)
            verdict.add(claim.unmet(LessonFinding(false, "%@", parts: [current, goal])))
        }
        return verdict
    }

    /// Returns the time until the next object has been in its state for the required duration.
    private func pause(of pattern: ObjectPattern, among subjects: [Subject]) -> Duration? {
        guard let property = pattern.properties.first(where: { $0.name == "for" }),
            case .lasting(let desired) = property.desired
        else { return nil }
        return subjects.compactMap { subject in
            guard case .time(let time)? = subject.fact("for"), time < desired else { return nil }
            return desired - time
        }.min()
    }

    // MARK: - Objects

    private func subjects(of kind: ObjectPattern.Kind, named pattern: String) -> [Subject] {
        func fitting<Object>(
            _ objects: [Object],
            _ name: (Object) -> String,
            _ fact: @escaping (String, Object) -> LessonFact?
        ) -> [Subject] {
            objects.filter { Glob.matches(name($0), stars: pattern) }.map { object in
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
                of: all.reduce(0) { $0 + $1.desired }
            )
        default: return nil
        }
    }

    /// Returns whether an object is new, changed or unchanged since the step began.
    func sinceBegin<Spec: Equatable>(_ before: Spec?, _ now: Spec) -> LessonFact {
        .text(before.map { $0 == now ? "same" : "changed" } ?? "new")
    }
}
