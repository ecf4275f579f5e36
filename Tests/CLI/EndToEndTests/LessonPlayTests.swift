import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Has skep check every bundled lesson: each solution as Docker commands and as keys, each wrong
/// turn, and the outcome of the final question.
@Suite(.optIn(.system)) struct LessonPlayTests {
    private static let directory = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
        .appending(path: "lessons")

    private static let files =
        (try? FileManager.default.contentsOfDirectory(atPath: directory.path))?
        .filter { $0.hasSuffix(".yml") }.sorted() ?? []

    @Test(arguments: files)
    func `each lesson can be completed as written`(file: String) async throws {
        let response = try await Command(
            [Skep.binary, "learn", "--check", Self.directory.appending(path: file).path],
            environment: Home().environment,
            timeout: 300
        ).run()
        #expect(response.code == 0, "\(response.output)\(response.errors)")
    }

    /// What the explanations say, as conditions by lesson and step.
    private static let claims: [String: [String: [String]]] = [
        "01-one-machine.yml": [
            "init": ["{node: node1, status: ready, leader: true}"],
            "join": ["{node: node2, role: worker}"],
        ],
        "02-first-service.yml": [
            "kill": ["once: [{service: timecheck, running: 0}]", "{tasks: 2}"]
        ],
        "03-update.yml": [
            "logs": ["{tasks: '>= 1', service: greeter, state: failed}"],
            "update": [
                "never: [{service: timecheck, running: < 2}]",
                "once: [{tasks: '> 0', image: '*:1.0', service: timecheck, state: running}, {tasks: '> 0', image: '*:2.0', state: running}]",
            ],
            "rollback": ["never: [{service: timecheck, running: < 2}]"],
        ],
        "04-networks.yml": [
            "services": ["{name: iotd, from: accesslog}"],
            "find": ["{tasks: 3, service: image-gallery, state: running, since-begin: new}"],
        ],
        "05-ports.yml": [
            "publish": (1...3).map { "{page: 'node\($0):8010'}" },
            "host": (1...3).map { "{page: 'node\($0):80'}" } + ["{service: proxy, spread: 3}"],
        ],
        "06-stacks.yml": [
            "first": ["{network: todo_default, stack: todo}"],
            "second": ["{tasks: 2, state: running, since-begin: new}"],
            "gallery": ["{tasks: 10, state: running, since-begin: new}"],
        ],
        "07-configs.yml": [
            "mount": ["{tasks: '>= 1', state: running, since-begin: new}"],
            "replace": ["{tasks: '>= 1', state: running, since-begin: new}"],
            "tidy": ["{tasks: 0, since-begin: new}"],
        ],
        "08-secrets.yml": ["rotate": ["once: [{service: todo_todo-web, running: 0}]"]],
        "09-volumes.yml": [
            "label": ["{volume: todo_todo-db-data, node: node2}"],
            "upgrade": ["once: [{service: todo_todo-db, running: 0}]", "{volumes: 1}"],
        ],
        "10-releases.yml": [
            "merge": [
                "once: [{tasks: 5, state: running}]", "never: [{tasks: < 5, state: running}]",
            ],
            "check": [
                "once: [{tasks: 3, state: running}]", "never: [{tasks: < 3, state: running}]",
            ],
            "pace": [
                "once: [{tasks: 3, state: starting}]", "never: [{tasks: < 6, state: running}]",
            ],
        ],
        "11-failed-release.yml": [
            "fail": ["{tasks: 4, image: '*:v3', state: running}"],
            "mend": ["never: [{tasks: < 4, image: '*:v3', state: running}]"],
            "tolerate": [
                "once: [{tasks: 2, image: '*:v3', state: running}]",
                "never: [{tasks: < 2, image: '*:v3', state: running}]",
            ],
        ],
        "12-five-machines.yml": [
            "drain": ["once: [{service: gallery, running: < 10}]"],
            "return": ["{tasks: 10, state: running, since-begin: new}"],
            "leader": ["{page: 'node5:8010'}", "{node: node1, leader: false}"],
            "rescue": ["{tasks: '> 10', state: running}"],
        ],
        "13-canary.yml": [
            "start": ["{service: api, update-delay: 720h}"],
            "abort": ["never: [{tasks: < 3, image: 'shop/api:1', state: running}]"],
            "promote": ["{service: api, update-delay: 0s}"],
        ],
        "14-lost-requests.yml": [
            "measure": ["once: [{service: web, running: 0}]"],
            "fix": ["never: [{service: web, running: 0}]"],
        ],
        "20-half-a-release.yml": [
            "release": [
                "once: [{tasks: 1, service: shop, state: pending}, {service: shop, update: updating, running: 5}]"
            ]
        ],
        "21-no-bed-for-the-database.yml": [
            "database": [
                "once: [{tasks: 1, error: '*insufficient resources on 4 nodes; scheduling constraints not satisfied on 1 node*'}]"
            ]
        ],
        "22-green-lamps.yml": ["lamps": ["once: [{tasks: 14, service: web, state: running}]"]],
        "23-search-is-nowhere.yml": [
            "search": [
                "once: [{tasks: 1, error: '*scheduling constraints not satisfied on 5 nodes*'}]"
            ]
        ],
        "24-the-password-ends-at-noon.yml": [
            "password": ["once: [{tasks: 2, service: shop, state: running}]"]
        ],
        "25-nobody-leads.yml": [
            "leader": ["once: [{swarm: true, quorum: false}, {tasks: 4, state: running}]"]
        ],
        "26-still-waiting.yml": [
            "invoices": [
                "once: [{tasks: 1, service: invoices, state: pending}, {node: node4, status: ready}]"
            ]
        ],
        "27-nobody-tries-any-more.yml": [
            "import": [
                "once: [{tasks: 4, service: import}, {tasks: 4, service: import, state: failed}]"
            ]
        ],
        "28-one-customer-in-five.yml": [
            "port": [
                "once: [{service: proxy, running: 4}, {tasks: 1, error: '*host-mode port already in use on 1 node*'}]"
            ]
        ],
        "29-gone-every-minute.yml": [
            "release": ["once: [{service: numbers, image: '*:v5', update: completed}]"]
        ],
        "30-the-quiet-node.yml": [
            "agent": [
                "once: [{node: node5, status: ready, availability: drain}, {tasks: 4, service: agent, state: running}]"
            ]
        ],
        "31-rollback-to-nowhere.yml": [
            "tag": ["once: [{service: timecheck, image: '*:v2.0', running: < 3}]"]
        ],
        "32-a-name-that-nobody-knows.yml": [
            "name": ["once: [{name: cart-db, from: cart, known: false}]"]
        ],
        "33-one-old-page.yml": [
            "old": [
                "once: [{service: page, update: completed}, {tasks: 1, node: node3, image: 'nginx:1.27', state: running}]"
            ]
        ],
        "34-timeouts-on-one-node.yml": [
            "isolate": ["once: [{nodes: 0, status: down}, {tasks: 8, state: running}]"]
        ],
        "35-large-responses-hang.yml": [
            "mtu": ["once: [{nodes: 0, status: down}, {tasks: 6, state: running}]"]
        ],
        "36-one-node-rejects-tasks.yml": [
            "isolate": [
                "once: [{node: node4, status: ready}, {tasks: '> 1', node: node4, state: rejected}]"
            ]
        ],
        "37-down-after-a-drain.yml": [
            "pin": ["once: [{tasks: '> 1', service: files, state: rejected}]"]
        ],
        "38-everything-is-red.yml": [
            "cause": [
                "once: [{service: postgres, env: {BUFFERS: 4TB}}, {tasks: '> 0', service: cart, state: failed}]"
            ]
        ],
    ]

    /// The claims are not goals, because a learner who takes another path must still pass.
    @Test(arguments: claims.keys.sorted())
    func `the cluster does what a lesson's explanations claim`(file: String) async throws {
        var text = try String(contentsOf: Self.directory.appending(path: file), encoding: .utf8)
        // No condition is judged during the wait that ends a solution.
        text.replace(#/\n {8}- wait \w+(?=\n {0,6}\w)/#, with: "")
        for (step, claims) in Self.claims[file] ?? [:] {
            let name = try #require(text.firstRange(of: "- name: \(step)\n"))
            let goal = try #require(text[name.upperBound...].firstRange(of: "    goal:\n"))
            text.insert(contentsOf: claims.map { "      - \($0)\n" }.joined(), at: goal.upperBound)
        }
        let home = try Home()
        let copy = home.directory.appending(path: file)
        text.replace("../stacks/", with: "stacks/")
        try FileManager.default.copyItem(
            at: Self.directory.deletingLastPathComponent().appending(path: "stacks"),
            to: home.directory.appending(path: "stacks")
        )
        try text.write(to: copy, atomically: true, encoding: .utf8)
        let response = try await Command(
            [Skep.binary, "learn", "--check", copy.path],
            environment: home.environment,
            timeout: 300
        ).run()
        #expect(response.code == 0, "\(response.output)\(response.errors)")
    }

    @Test func `finds the lessons`() { #expect(Self.files.count > 20) }
}
