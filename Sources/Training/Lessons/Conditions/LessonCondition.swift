/// A condition that is evaluated against a cluster.
package indirect enum LessonCondition: Hashable, Sendable {
    case object(ObjectPattern)
    /// Whether a name resolves from the containers of a service.
    case name(String, from: String, isKnown: Bool)
    /// Whether a published port on a node responds.
    case page(node: String, port: UInt32, responds: Bool)
    /// A minimum amount of cluster time since the step began.
    case passed(Duration)
    /// The learner's last command was rejected with a matching message.
    ///
    /// `*` is a wildcard.
    case refused(String)
    /// A condition with a custom description from the lesson.
    case worded(LessonText, LessonCondition)
    case all([LessonCondition])
    case any([LessonCondition])
    case not([LessonCondition])
    /// Stays true once all the conditions have been true at the same time.
    case once([LessonCondition])
    /// Stays true until all the conditions are true at the same time during the step.
    case never([LessonCondition])
}

/// A pattern that matches objects of one kind by their properties.
package struct ObjectPattern: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case swarm, node, service, task, network, secret, config, volume, stack

        /// The key that a lesson file uses to count objects of this kind, such as `services`.
        package var plural: String { self == .swarm ? "swarms" : rawValue + "s" }
    }

    package enum Amount: Hashable, Sendable {
        /// Requires an object with this name to have all the properties.
        ///
        /// `*` is a wildcard.
        case named(String)
        /// Requires this number of objects to have all the properties.
        case count(LessonNumber)
    }

    package var kind: Kind
    package var amount: Amount
    package var properties: [LessonProperty]

    package init(_ kind: Kind, _ amount: Amount, _ properties: [LessonProperty] = []) {
        self.kind = kind
        self.amount = amount
        self.properties = properties
    }
}

/// The required value of one property of an object.
package struct LessonProperty: Hashable, Sendable {
    package enum Desired: Hashable, Sendable {
        case number(LessonNumber)
        /// A string in which `*` is a wildcard.
        case text(String)
        /// Items that the object must have, possibly among others.
        case texts([String])
        /// A minimum duration.
        case lasting(Duration)
        /// Key-value pairs.
        ///
        /// An empty value only requires the key to exist.
        case pairs([String: String])
        case flag(Bool)
    }

    package var name: String
    package var desired: Desired

    package init(_ name: String, _ desired: Desired) {
        self.name = name
        self.desired = desired
    }
}

/// The name and value type of a property that a lesson can test.
package struct PropertyForm: Sendable {
    package enum Shape: Hashable, Sendable {
        case number
        case text
        case word([String])
        case image, duration, memory, cpus
        /// A duration that is compared with the time that an object has spent in its current state.
        case time
        case texts
        case pairs
        case flag
    }

    package let name: String
    package let shape: Shape

    private init(_ name: String, _ shape: Shape) {
        self.name = name
        self.shape = shape
    }

    /// Returns the properties of a kind of object, in the order of the documentation.
    package static func forms(of kind: ObjectPattern.Kind) -> [PropertyForm] {
        let own = own[kind] ?? []
        let sinceBegin = PropertyForm("since-begin", .word(["new", "changed", "same"]))
        return kind == .swarm || kind == .stack || kind == .volume ? own : own + [sinceBegin]
    }

    private static let own: [ObjectPattern.Kind: [PropertyForm]] = [
        .swarm: [
            PropertyForm("managers", .number), PropertyForm("reachable", .number),
            PropertyForm("quorum", .flag), PropertyForm("leader", .text),
            PropertyForm("locked", .flag),
        ],
        .node: [
            PropertyForm("role", .word(["manager", "worker"])),
            PropertyForm("availability", .word(["active", "pause", "drain"])),
            PropertyForm("status", .word(["ready", "down", "disconnected", "unknown"])),
            PropertyForm("leader", .flag), PropertyForm("reachable", .flag),
            PropertyForm("labels", .pairs), PropertyForm("running", .number),
        ],
        .service: [
            PropertyForm("mode", .word(["replicated", "global", "replicated-job", "global-job"])),
            PropertyForm("replicas", .number), PropertyForm("running", .number),
            PropertyForm("image", .image), PropertyForm("ports", .texts),
            PropertyForm("networks", .texts), PropertyForm("mounts", .texts),
            PropertyForm("secrets", .texts), PropertyForm("configs", .texts),
            PropertyForm("env", .pairs), PropertyForm("labels", .pairs),
            PropertyForm("constraints", .texts), PropertyForm("stack", .text),
            PropertyForm("nodes", .texts), PropertyForm("spread", .number),
            PropertyForm("failed", .number), PropertyForm("updated", .number),
            PropertyForm("health-check", .flag),
            PropertyForm(
                "update",
                .word([
                    "none", "updating", "paused", "completed", "rollback_started",
                    "rollback_paused", "rollback_completed",
                ])
            ),
            PropertyForm("endpoint-mode", .word(["vip", "dnsrr"])),
            PropertyForm("limit-cpu", .cpus), PropertyForm("limit-memory", .memory),
            PropertyForm("reserve-cpu", .cpus), PropertyForm("reserve-memory", .memory),
            PropertyForm("restart-condition", .word(["none", "on-failure", "any"])),
        ] + updating("update") + updating("rollback"),
        .task: [
            PropertyForm("service", .text), PropertyForm("node", .text),
            PropertyForm("state", .text), PropertyForm("wanted", .text),
            PropertyForm("image", .image), PropertyForm("error", .text),
            PropertyForm("for", .time),
        ],
        .network: [
            PropertyForm("driver", .text), PropertyForm("attachable", .flag),
            PropertyForm("internal", .flag), PropertyForm("stack", .text),
            PropertyForm("services", .texts), PropertyForm("mtu", .number),
        ],
        .secret: [PropertyForm("stack", .text), PropertyForm("services", .texts)],
        .config: [
            PropertyForm("stack", .text), PropertyForm("services", .texts),
            PropertyForm("contains", .text),
        ],
        .volume: [PropertyForm("node", .text), PropertyForm("driver", .text)],
        .stack: [PropertyForm("services", .number), PropertyForm("running", .number)],
    ]

    /// Returns the update or rollback properties, which are named after Docker's flags.
    private static func updating(_ what: String) -> [PropertyForm] {
        [
            PropertyForm("\(what)-parallelism", .number),
            PropertyForm("\(what)-order", .word(["stop-first", "start-first"])),
            PropertyForm("\(what)-failure-action", .word(["pause", "continue", "rollback"])),
            PropertyForm("\(what)-monitor", .duration), PropertyForm("\(what)-delay", .duration),
        ]
    }
}
