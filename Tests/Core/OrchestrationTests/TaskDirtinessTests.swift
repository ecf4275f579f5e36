import Basics
import Orchestration
import SwarmModel
import Testing

struct TaskDirtinessTests {
    private var random = SeededGenerator(seed: 1)
    private var service: Service
    private let node: Node

    init() {
        service = Service(id: ServiceID(using: &random), spec: spec())
        node = Node(id: NodeID(using: &random), spec: NodeSpec(labels: ["zone": "a"]))
    }

    private mutating func task() -> SwarmTask {
        SwarmTask(id: TaskID(using: &random), service: service, slot: 1, now: .zero)
    }

    private func isDirty(_ task: SwarmTask, on node: Node? = nil) -> Bool {
        var dirtiness = TaskDirtiness(service: service)
        return dirtiness.isDirty(task, on: node)
    }

    /// Changes the service as a client's update does.
    private mutating func change(_ body: (inout ServiceSpec) -> Void) {
        body(&service.spec)
        service.specVersion = (service.specVersion ?? 0) + 1
    }

    @Test mutating func `UPD-1 a task with the same spec version is clean without comparing specs`()
    {
        let old = task()
        service.spec.task.container.image = "v2"
        #expect(!isDirty(old))
        service.specVersion = 7
        #expect(isDirty(old))
    }

    @Test mutating func `UPD-1 compares the specs when there are no spec versions`() {
        service.specVersion = nil
        let old = task()
        #expect(!isDirty(old))
        service.spec.task.container.image = "v2"
        #expect(isDirty(old))
    }

    @Test mutating func `UPD-2 a task stays clean if its node meets the changed constraints`() {
        let old = task()
        change { $0.task.placement.constraints = ["node.labels.zone == a"] }
        #expect(!isDirty(old, on: node))
    }

    @Test mutating func `UPD-2 a task is dirty if its node does not meet the changed constraints`()
    {
        let old = task()
        change { $0.task.placement.constraints = ["node.labels.zone == b"] }
        #expect(isDirty(old, on: node))
    }

    @Test mutating func `UPD-2 a constraint change makes an unassigned task dirty`() {
        let old = task()
        change { $0.task.placement.constraints = ["node.labels.zone == a"] }
        #expect(isDirty(old, on: nil))
    }

    @Test mutating func `UPD-2 unparsable constraints count as met`() {
        let old = task()
        change { $0.task.placement.constraints = ["node.labels.zone = b"] }
        #expect(!isDirty(old, on: node))
    }

    @Test mutating func `UPD-2 other placement changes also leave the task clean`() {
        let old = task()
        change { $0.task.placement.maxReplicas = 2 }
        #expect(!isDirty(old, on: node))
        change { $0.task.placement.preferences = ["node.labels.zone"] }
        #expect(!isDirty(old, on: node))
        change { $0.task.placement.platforms = [Platform(architecture: "arm64", os: "linux")] }
        #expect(!isDirty(old, on: node))
    }

    @Test
    mutating func `UPD-2 a constraint change combined with another change makes a task dirty`() {
        let old = task()
        change {
            $0.task.placement.constraints = ["node.labels.zone == a"]
            $0.task.container.image = "v2"
        }
        #expect(isDirty(old, on: node))
    }

    @Test(
        arguments: [
            { $0.container.image = "v2" },
            { $0.container.environment = ["A=1"] },
            { $0.container.command = ["sh"] },
            { $0.container.mounts = [Mount(target: "/data")] },
            { $0.resources.limits.memoryBytes = 1 << 20 },
            { $0.restart = RestartPolicy(condition: .none) },
            { $0.logDriver = DriverSpec(name: "json-file") },
            { $0.forceUpdate += 1 },
        ] as [@Sendable (inout TaskSpec) -> Void]
    )
    func `UPD-4 UPD-6 any other change to the task spec makes a task dirty`(
        change: @Sendable (inout TaskSpec) -> Void
    ) {
        var copy = self
        let old = copy.task()
        copy.change { change(&$0.task) }
        #expect(copy.isDirty(old, on: node))
    }

    @Test mutating func `UPD-4 a changed endpoint spec makes a task with an endpoint dirty`() {
        var allocated = task()
        allocated.endpoint = Endpoint(spec: EndpointSpec())
        change { $0.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80)]) }
        #expect(isDirty(allocated, on: node))
        allocated.endpoint = Endpoint(spec: EndpointSpec(ports: [PortConfig(targetPort: 80)]))
        #expect(!isDirty(allocated, on: node))
    }

    @Test mutating func `UPD-4 a missing endpoint spec differs from an empty endpoint spec`() {
        let unasked = task()
        var allocated = unasked
        allocated.endpoint = Endpoint(spec: nil)
        change { $0.labels["a"] = "b" }
        #expect(!isDirty(unasked, on: node))
        #expect(!isDirty(allocated, on: node))
        change { $0.endpoint = EndpointSpec() }
        #expect(isDirty(unasked, on: node))
        #expect(isDirty(allocated, on: node))
        let asked = task()
        change { $0.endpoint = nil }
        #expect(isDirty(asked, on: node))
    }

    /// The results of changing one spec block of a service on a real swarm (20.10).
    ///
    /// `true` means that the task was replaced.
    static let blocks: [(before: String, after: String, isReplaced: Bool)] = [
        (#""Resources": null"#, #""Resources": {}"#, true),
        (#""Resources": {}"#, #""Resources": {"Limits": {}}"#, true),
        (#""Resources": {}"#, #""Resources": {"Reservations": {}}"#, true),
        (#""Resources": {}"#, #""Resources": {"Limits": {"NanoCPUs": 0}}"#, true),
        (#""Resources": {"Limits": {}}"#, #""Resources": {"Limits": {"Pids": 0}}"#, false),
        (
            #""Resources": {"Reservations": {}}"#,
            #""Resources": {"Reservations": {"GenericResources": []}}"#, false
        ),
        (#""Placement": null"#, #""Placement": {}"#, false),
        (#""Placement": {}"#, #""Placement": {"Constraints": []}"#, false),
        (#""RestartPolicy": null"#, #""RestartPolicy": {}"#, true),
        (#""RestartPolicy": {}"#, #""RestartPolicy": {"Condition": "any"}"#, false),
        (#""RestartPolicy": {}"#, #""RestartPolicy": {"MaxAttempts": 0}"#, false),
        (#""RestartPolicy": {}"#, #""RestartPolicy": {"Delay": 0}"#, true),
        (#""RestartPolicy": {}"#, #""RestartPolicy": {"Window": 0}"#, true),
        (#""LogDriver": null"#, #""LogDriver": {}"#, true),
        (
            #""LogDriver": {"Name": "local"}"#, #""LogDriver": {"Name": "local", "Options": {}}"#,
            false
        ),
        (#""Networks": null"#, #""Networks": []"#, false),
        (#""Runtime": """#, #""Runtime": "container""#, false),
        (#""Placement": {}, "Resources": null"#, #""Placement": {"MaxReplicas": 9}"#, false),
        (
            #""Placement": {}, "Resources": null"#,
            #""Placement": {"MaxReplicas": 9}, "Resources": {}"#,
            true
        ),
    ]

    /// The corresponding results for blocks of the container spec.
    static let containerBlocks: [(before: String, after: String, isReplaced: Bool)] = [
        (#""DNSConfig": null"#, #""DNSConfig": {}"#, true),
        (#""Privileges": null"#, #""Privileges": {}"#, true),
        (#""Healthcheck": null"#, #""Healthcheck": {}"#, true),
        (#""Healthcheck": {}"#, #""Healthcheck": {"Test": [], "Interval": 0}"#, false),
        (#""StopGracePeriod": null"#, #""StopGracePeriod": 0"#, true),
        (#""StopGracePeriod": null"#, #""StopGracePeriod": 10000000000"#, true),
        (#""Init": null"#, #""Init": false"#, true),
        (#""Isolation": """#, #""Isolation": "default""#, false),
        (#""Isolation": "process""#, #""Isolation": "default""#, true),
        (#""Env": null"#, #""Env": []"#, false),
        (#""Labels": null"#, #""Labels": {}"#, false),
        (#""Ulimits": null"#, #""Ulimits": []"#, false),
        (mount(#""Type": "volume""#), mount(#""Type": "volume", "VolumeOptions": {}"#), true),
        (
            mount(#""Type": "volume", "VolumeOptions": {}"#),
            mount(#""Type": "volume", "VolumeOptions": {"DriverConfig": {}}"#), true
        ),
        (mount(#""Type": "bind""#), mount(#""Type": """#), false),
        (mount(#""Type": "bind""#), mount(#""Type": "bind", "BindOptions": {}"#), false),
        (
            mount(#""Type": "bind""#),
            mount(#""Type": "bind", "BindOptions": {"Propagation": "rprivate"}"#), true
        ),
        (mount(#""Type": "tmpfs""#), mount(#""Type": "tmpfs", "TmpfsOptions": {}"#), true),
    ]

    private static func mount(_ fields: String) -> String {
        #""Mounts": [{"Source": "/s", "Target": "/t", \#(fields)}]"#
    }

    @Test func `UPD-4 compares empty, zero and missing spec blocks as a real swarm does`() throws {
        let container = #""ContainerSpec": {"Image": "x"}"#
        let cases =
            Self.blocks.map { ("{\(container), \($0.0)}", "{\(container), \($0.1)}", $0.2) }
            + Self.containerBlocks.map {
                (#"{"ContainerSpec": {\#($0.0)}}"#, #"{"ContainerSpec": {\#($0.1)}}"#, $0.2)
            }
        for (before, after, isReplaced) in cases {
            let specs = try [before, after].map { text in
                try JSONValueDecoder.decode(TaskSpec.self, from: JSONValue(bytes: Array(text.utf8)))
            }
            for (old, new) in [(specs[0], specs[1]), (specs[1], specs[0])] {
                var copy = self
                copy.service.spec.task = old
                let task = copy.task()
                copy.change { $0.task = new }
                #expect(copy.isDirty(task, on: node) == isReplaced, "\(before) and \(after)")
            }
        }
    }

    @Test mutating func `UPD-4 the first rule set ignores empty spec blocks`() {
        let old = task()
        change { $0.task.emptyBlocks = EmptyBlocks(.resources) }
        #expect(isDirty(old, on: node))
        var judge = TaskDirtiness(service: service, rules: .first)
        let wasDirty = judge.isDirty(old, on: node)
        #expect(!wasDirty)
    }

    @Test mutating func `UPD-5 labels, mode and update configuration are not compared`() {
        let old = task()
        change {
            $0.labels["a"] = "b"
            $0.mode = .replicated(replicas: 9)
            $0.update = UpdateConfig(parallelism: 5)
            $0.rollback = UpdateConfig(parallelism: 5)
        }
        #expect(!isDirty(old, on: node))
    }

    @Test mutating func `UPD-8 restoring a spec version makes its tasks clean`() {
        let old = task()
        change { $0.task.container.image = "v2" }
        #expect(isDirty(old))
        service.spec.task.container.image = "v3"
        service.specVersion = 0
        #expect(!isDirty(old))
    }
}
