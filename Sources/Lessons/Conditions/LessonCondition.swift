/// Something that holds of a cluster, or not.
package indirect enum LessonCondition: Hashable, Sendable {
    case object(ObjectPattern)
    /// Whether a name stands for something, as the containers of a service see it.
    case name(String, from: String, isKnown: Bool)
    /// Whether somebody answers at a published port of a node.
    case page(node: String, port: UInt32, answers: Bool)
    /// Cluster time since the step began.
    case passed(Duration)
    /// The learner's last command was refused with such a message; `*` stands for any letters.
    case refused(String)
    /// With words of the lesson's own for how it stands.
    case worded(LessonText, LessonCondition)
    case all([LessonCondition])
    case any([LessonCondition])
    case not([LessonCondition])
    /// Holds from the moment on at which all of them held at once.
    case once([LessonCondition])
    /// Holds as long as they have not all held at one moment since the step began.
    case never([LessonCondition])
}

/// Objects of one kind with certain properties.
package struct ObjectPattern: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case swarm, node, service, task, network, secret, config, volume, stack

        /// As it is written where objects are counted.
        package var plural: String { self == .swarm ? "swarms" : rawValue + "s" }
    }

    package enum Amount: Hashable, Sendable {
        /// One with that name; `*` stands for any letters.
        case named(String)
        /// So many with all the properties.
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

/// What an object is to be like in one respect.
package struct LessonProperty: Hashable, Sendable {
    package enum Wanted: Hashable, Sendable {
        case number(LessonNumber)
        /// `*` stands for any letters.
        case text(String)
        /// Each is among those that the object has.
        case texts([String])
        /// For at least so long.
        case lasting(Duration)
        /// An empty value asks for the key alone.
        case pairs([String: String])
        case flag(Bool)
    }

    package var name: String
    package var wanted: Wanted

    package init(_ name: String, _ wanted: Wanted) {
        self.name = name
        self.wanted = wanted
    }
}

/// Which properties the kinds of objects have, and how they are written.
package struct PropertyForm: Sendable {
    package enum Shape: Hashable, Sendable {
        case number
        case text
        case word([String])
        case image, duration, memory, cpus
        /// How long something has been so.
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

    /// Those of a kind, in the order of the manual.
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
            PropertyForm("services", .texts),
        ],
        .secret: [PropertyForm("stack", .text), PropertyForm("services", .texts)],
        .config: [
            PropertyForm("stack", .text), PropertyForm("services", .texts),
            PropertyForm("contains", .text),
        ],
        .volume: [PropertyForm("node", .text), PropertyForm("driver", .text)],
        .stack: [PropertyForm("services", .number), PropertyForm("running", .number)],
    ]

    /// As docker's flags are called.
    private static func updating(_ what: String) -> [PropertyForm] {
        [
            PropertyForm("\(what)-parallelism", .number),
            PropertyForm("\(what)-order", .word(["stop-first", "start-first"])),
            PropertyForm("\(what)-failure-action", .word(["pause", "continue", "rollback"])),
            PropertyForm("\(what)-monitor", .duration), PropertyForm("\(what)-delay", .duration),
        ]
    }
}
