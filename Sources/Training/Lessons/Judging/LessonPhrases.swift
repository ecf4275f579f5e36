/// The phrases that describe goals, which are also keys in the translation catalog.
///
/// The tables are keyed by property name, optionally with a `KIND.` prefix and a `=VALUE` suffix.
/// The most specific key wins. Phrases for the swarm include their subject, and all others follow
/// the name of an object.
enum LessonPhrases {
    /// Describes the value of a property.
    ///
    /// Every property in ``PropertyForm`` needs an entry.
    static let states: [String: String] = [
        // The swarm
        "swarm.managers": "the swarm has %@ managers",
        "swarm.managers=1": "the swarm has 1 manager",
        "swarm.reachable": "%@ managers are reachable",
        "swarm.reachable=1": "1 manager is reachable",
        "swarm.leader": "the swarm's leader is %@",
        "swarm.leader=": "the swarm has no leader",
        "quorum=yes": "the swarm has a quorum",
        "quorum=no": "the swarm has lost its quorum",
        "locked=yes": "the swarm has autolock enabled",
        "locked=no": "the swarm has autolock disabled",
        // Nodes
        "role=manager": "is a manager",
        "role=worker": "is a worker",
        "availability": "has availability %@",
        "status": "has status %@",
        "leader=yes": "is the swarm's leader",
        "leader=no": "is not the leader",
        "reachable=yes": "is a reachable manager",
        "reachable=no": "is not a reachable manager",
        "node.running": "has %@ tasks running",
        "node.running=1": "has 1 task running",
        // Services
        "mode": "is in %@ mode",
        "replicas": "is scaled to %@",
        "running": "has %@ replicas running",
        "running=1": "has 1 replica running",
        "updated": "has %@ replicas up to date",
        "updated=1": "has 1 replica up to date",
        "failed": "has %@ failed tasks",
        "failed=1": "has 1 failed task",
        "spread": "is spread over %@ nodes",
        "spread=1": "runs on 1 node",
        "image": "uses %@",
        "ports": "publishes port %@",
        "networks": "is on network %@",
        "mounts": "has %@ mounted",
        "secrets": "uses secret %@",
        "configs": "uses config %@",
        "env": "has the variable %@",
        "constraints": "has the constraint %@",
        "nodes": "has tasks running on %@",
        "health-check=yes": "has a health check",
        "health-check=no": "runs without a health check",
        "update": "has update status %@",
        "update=none": "has no update status",
        "update=updating": "is being updated",
        "update=paused": "has a paused update",
        "update=completed": "has completed its update",
        "update=rollback_started": "is rolling back",
        "update=rollback_paused": "has a paused rollback",
        "update=rollback_completed": "has rolled back",
        "endpoint-mode": "has endpoint mode %@",
        "limit-cpu": "has a CPU limit of %@",
        "limit-memory": "has a memory limit of %@",
        "reserve-cpu": "has a CPU reservation of %@",
        "reserve-memory": "has a memory reservation of %@",
        "restart-condition": "has restart condition %@",
        "update-parallelism": "has update parallelism %@",
        "update-order": "has update order %@",
        "update-failure-action": "has update failure action %@",
        "update-monitor": "monitors updates for %@",
        "update-delay": "has an update delay of %@",
        "rollback-parallelism": "has rollback parallelism %@",
        "rollback-order": "has rollback order %@",
        "rollback-failure-action": "has rollback failure action %@",
        "rollback-monitor": "monitors rollbacks for %@",
        "rollback-delay": "has a rollback delay of %@",
        // Tasks
        "service": "belongs to service %@",
        "state": "is in state %@",
        "wanted": "has desired state %@",
        "error": "has the error %@",
        "for": "has kept its state for %@",
        // Networks, secrets, configs, volumes and stacks
        "driver": "uses the %@ driver",
        "attachable=yes": "is attachable",
        "attachable=no": "is not attachable",
        "internal=yes": "is internal",
        "internal=no": "is not internal",
        "services": "is used by service %@",
        "contains": "contains the text %@",
        "stack.services": "has %@ services",
        "stack.services=1": "has 1 service",
        // Several kinds
        "node": "is on node %@",
        "node=": "is not on a node",
        "stack": "is in stack %@",
        "stack=": "is not in a stack",
        "labels": "has the label %@",
        "since-begin=new": "was created in this step",
        "since-begin=changed": "was changed in this step",
        "since-begin=same": "is unchanged in this step",
    ]

    /// Describes an unmet goal for properties whose current value would not help the learner.
    static let demands: [String: String] = [
        "quorum=yes": "the swarm must have a quorum",
        "quorum=no": "the swarm must lose its quorum",
        "locked=yes": "the swarm must have autolock enabled",
        "locked=no": "the swarm must have autolock disabled",
        "role=manager": "must be a manager",
        "role=worker": "must be a worker",
        "leader=yes": "must be the leader",
        "leader=no": "must not be the leader",
        "reachable=yes": "must be a reachable manager",
        "reachable=no": "must not be a reachable manager",
        "ports": "must publish port %@",
        "networks": "must be on network %@",
        "mounts": "must mount %@",
        "secrets": "must use secret %@",
        "configs": "must use config %@",
        "env": "must have the variable %@",
        "constraints": "must have the constraint %@",
        "nodes": "must run on %@",
        "health-check=yes": "must have a health check",
        "health-check=no": "must not have a health check",
        "update=none": "must have no update status",
        "update=updating": "must start an update",
        "update=paused": "must have a paused update",
        "update=completed": "must complete its update",
        "update=rollback_started": "must start a rollback",
        "update=rollback_paused": "must have a paused rollback",
        "update=rollback_completed": "must finish a rollback",
        "error": "must have the error %@",
        "attachable=yes": "must be attachable",
        "attachable=no": "must not be attachable",
        "internal=yes": "must be internal",
        "internal=no": "must not be internal",
        "services": "must be used by service %@",
        "contains": "must contain the text %@",
        "labels": "must have the label %@",
        "since-begin=new": "must be created in this step",
        "since-begin=changed": "must be changed in this step",
        "since-begin=same": "must stay unchanged in this step",
    ]

    /// Returns the phrases that name an object, count all objects, and count matching objects.
    static func nouns(for kind: ObjectPattern.Kind) -> (name: String, count: String, match: String)
    {
        switch kind {
        case .swarm: ("the swarm", "the number of swarms is %@", "%@ of %@ swarms match (%@)")
        case .node: ("node %@", "the number of nodes is %@", "%@ of %@ nodes match (%@)")
        case .service:
            ("service %@", "the number of services is %@", "%@ of %@ services match (%@)")
        case .task: ("task %@", "the number of tasks is %@", "%@ of %@ tasks match (%@)")
        case .network:
            ("network %@", "the number of networks is %@", "%@ of %@ networks match (%@)")
        case .secret: ("secret %@", "the number of secrets is %@", "%@ of %@ secrets match (%@)")
        case .config: ("config %@", "the number of configs is %@", "%@ of %@ configs match (%@)")
        case .volume: ("volume %@", "the number of volumes is %@", "%@ of %@ volumes match (%@)")
        case .stack: ("stack %@", "the number of stacks is %@", "%@ of %@ stacks match (%@)")
        }
    }

    /// Returns the kind and name of an object, such as `service web`.
    static func object(_ kind: ObjectPattern.Kind, _ name: String) -> LessonFinding {
        LessonFinding(true, nouns(for: kind).name, values: kind == .swarm ? [] : [name])
    }

    /// Looks up the phrase for a property in a table, and inserts the value.
    static func phrase(
        _ property: LessonProperty,
        of kind: ObjectPattern.Kind,
        in table: [String: String]
    ) -> LessonFinding? {
        let name = property.name
        let qualified = "\(kind.rawValue).\(name)"
        let suffix = "=\(property.desired.message)"
        if let message = table[qualified + suffix] ?? table[name + suffix] {
            return LessonFinding(true, message, values: [])
        }
        guard let message = table[qualified] ?? table[name] else { return nil }
        return LessonFinding(true, message, parts: [value(property.desired)])
    }

    /// Returns the phrase that states the value of a property, such as `has 2 replicas running`.
    static func state(_ property: LessonProperty, of kind: ObjectPattern.Kind) -> LessonFinding {
        phrase(property, of: kind, in: states) ?? value(property.desired)
    }

    /// Returns the clause that follows the current value in an unmet goal.
    static func goal(_ desired: LessonProperty.Desired, whole: Int) -> LessonFinding {
        var target = desired
        if desired == .number(.all), whole > 0 { target = .number(.within(whole...whole)) }
        return LessonFinding(true, "but the goal is %@", parts: [value(target)])
    }

    /// Formats a value, spelling out ranges.
    ///
    /// Names and Docker's own values are not translated.
    static func value(_ desired: LessonProperty.Desired) -> LessonFinding {
        guard case .number(let number) = desired else {
            return LessonFinding(true, "%@", desired.message)
        }
        guard case .within(let range) = number else {
            return LessonFinding(true, "all", values: [])
        }
        let low = "\(range.lowerBound)"
        let high = "\(range.upperBound)"
        if low == high { return LessonFinding(true, "%@", low) }
        if range.upperBound == Int.max { return LessonFinding(true, "%@ or more", low) }
        if range.lowerBound == 0 { return LessonFinding(true, "%@ or fewer", high) }
        return LessonFinding(true, "between %@ and %@", low, high)
    }
}
