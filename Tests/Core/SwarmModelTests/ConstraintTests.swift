import Basics
import SwarmModel
import Testing

@Suite struct ConstraintTests {
    private static let node: Node = {
        var random = SeededGenerator(seed: 1)
        return Node(
            id: NodeID(using: &random),
            spec: NodeSpec(labels: ["Zone": "East"], role: .worker),
            role: .manager,
            status: NodeStatus(state: .ready, address: "186.17.9.41"),
            description: NodeDescription(
                hostname: "Node-1",
                platform: Platform(architecture: "x86_64", os: "linux"),
                engineLabels: ["disk": "ssd"]
            )
        )
    }()

    private func holds(_ expressions: String..., on node: Node = node) throws -> Bool {
        try Constraint.parse(expressions).allMatch(node)
    }

    private func failure(of expression: String) -> ConstraintError? {
        do throws(ConstraintError) {
            _ = try Constraint.parse([expression])
            return nil
        } catch {
            return error
        }
    }

    // MARK: - Parsing

    @Test func `CON-1 splits an expression at the first ==, or else at the first !=`()
        throws
    {
        let equal = try Constraint(parsing: " node.labels.a  ==  b ")
        #expect(equal.key == "node.labels.a" && equal.value == "b" && equal.comparison == .equal)
        let other = try Constraint(parsing: "node.role!=manager")
        #expect(other.key == "node.role" && other.value == "manager")
        #expect(other.comparison == .notEqual)
        #expect(failure(of: "key!=a==b") == .invalidKey("key!=a"))
        #expect(equal.description == "node.labels.a == b")
    }

    @Test(arguments: [
        "", "node.role", "node.role=manager", "node.role<>manager", "a!b", "=", "a =",
    ])
    func `CON-2 the error for a missing operator lists both operators`(expression: String) {
        #expect(failure(of: expression) == .missingOperator(expression))
        #expect(
            failure(of: expression)?.description
                == "constraint expected one operator from ==, !="
        )
    }

    @Test(arguments: [
        "1node", "no de", "n*", "node$", "a", "", ".node", "-x", "nöde", "node.label:x",
    ])
    func `CON-2 a key starts with a letter or underscore and has at least two characters`(
        key: String
    ) {
        #expect(failure(of: "\(key)==x") == .invalidKey(key))
        #expect(failure(of: "\(key)==x")?.description == "key '\(key)' is invalid")
    }

    @Test(arguments: ["_a", "Node", "n1", "a-b", "a_b", "node.Labels.Zone-1_x"])
    func `CON-2 keys can contain capitals, digits, dots, dashes and underscores`(key: String) {
        #expect(failure(of: "\(key)!=x") == nil)
    }

    @Test(arguments: ["a,b", "ä", "a=b", "{x}", "\"q\"", "a;b", "a@b", ""])
    func `CON-2 rejects other characters in a value and quotes the value`(value: String) {
        #expect(failure(of: "key==\(value)") == .invalidValue(value))
        #expect(failure(of: "key==\(value)")?.description == "value '\(value)' is invalid")
    }

    @Test(arguments: [
        "v", "1.2.3", "Va-lu_e", "a b\tc", "10.0.0.0/8", "::1", "*(a)?+[b]\\^$|/", "v:1",
    ])
    func `CON-2 values can contain whitespace and certain symbols`(value: String) throws {
        #expect(try Constraint(parsing: "key==\(value)").value == value)
    }

    @Test func `CON-2 reports the first invalid expression of a list`() {
        #expect(throws: ConstraintError.invalidKey("9")) {
            try Constraint.parse(["node.role==worker", "9==x", "bad"])
        }
    }

    // MARK: - Matching

    @Test func `CON-3 all constraints must match, and an empty list always matches`() throws {
        #expect(try Constraint.parse([]).allMatch(Self.node))
        #expect(try holds("node.role==manager", "node.hostname==node-1"))
        #expect(try !holds("node.role==manager", "node.hostname==node-2"))
        #expect(try !holds("node.role!=manager", "node.hostname==node-1"))
    }

    @Test(arguments: [
        ("node.hostname==NODE-1", true), ("node.hostname==node", false),
        ("node.hostname==node-*", false), ("node.hostname==node-.", false),
        ("node.hostname!=node-1", false), ("node.hostname!=node-.", true),
    ])
    func `CON-4 compares the whole value case-insensitively and without wildcards`(
        expression: String,
        isMet: Bool
    ) throws {
        #expect(try holds(expression) == isMet)
    }

    @Test(arguments: [
        ("node.labels.Zone==east", true), ("NODE.LABELS.Zone==EAST", true),
        ("node.labels.zone==east", false), ("engine.labels.disk==ssd", true),
        ("Engine.Labels.disk==SSD", true), ("engine.labels.Disk==ssd", false),
        ("Node.Platform.OS==Linux", true), ("NODE.ROLE==manager", true),
    ])
    func `CON-5 keys are case-insensitive, but label names are case-sensitive`(
        expression: String,
        isMet: Bool
    ) throws {
        #expect(try holds(expression) == isMet)
    }

    @Test func `CON-5 compares the full node ID`() throws {
        let id = Self.node.id.description
        #expect(try holds("node.id==\(id)"))
        #expect(try holds("node.id==\(id.uppercased())"))
        #expect(try !holds("node.id==\(id.dropLast())"))
        #expect(try holds("node.id!=\(id.dropLast())"))
    }

    @Test(arguments: [
        "node.labels.none", "engine.labels.none", "node.hostname", "node.platform.os",
        "node.platform.arch", "node.ip",
    ])
    func `CON-6 a missing attribute never matches == and always matches !=`(key: String) throws {
        var bare = Self.node
        bare.description = NodeDescription(platform: Platform())
        bare.status.address = ""
        let value = key == "node.ip" ? "10.0.0.1" : "x"
        #expect(try !holds("\(key)==\(value)", on: bare))
        #expect(try holds("\(key)!=\(value)", on: bare))
    }

    @Test(arguments: [
        "node.name", "node.labels.", "node.labels", "engine.labels.", "node.roles", "label.x",
        "node.platform", "nodes.id",
    ])
    func `CON-7 an unknown key matches no node with either operator`(key: String) throws {
        #expect(try !holds("\(key)==x"))
        #expect(try !holds("\(key)!=x"))
    }

    @Test(arguments: [
        ("186.17.9.41", "186.17.9.41", true), ("186.17.9.41", "186.17.9.42", false),
        ("186.17.9.41", "186.17.8.0/22", true), ("186.17.9.41", "186.17.9.41/32", true),
        ("186.17.9.41", "10.0.0.0/8", false), ("186.17.9.41", "0.0.0.0/0", true),
        ("2001:db8::2", "2001:db8:0:0::2", true), ("2001:db8::2", "2001:db8::/32", true),
        ("2001:db8::2", "2001:db9::/32", false), ("2001:db8::2", "2001:DB8::2", true),
        ("::ffff:10.0.0.1", "10.0.0.1", true), ("10.0.0.1", "::/0", false),
        ("", "10.0.0.0/8", false), ("nonsense", "10.0.0.1", false),
    ])
    func `CON-8 matches the node IP against an address or a subnet`(
        address: String,
        value: String,
        isMet: Bool
    ) throws {
        var node = Self.node
        node.status.address = address
        #expect(try holds("node.ip==\(value)", on: node) == isMet)
        #expect(try holds("node.ip!=\(value)", on: node) == !isMet)
    }

    @Test(arguments: [
        "186.17.9", "186.17.9.41.1", "186.17.9.256", "186.17.9.041", "10.0.0.0/33", "10.0.0.0/",
        "2001:db8:::2", "1:2:3:4:5:6:7", "12345::1", "2001:db8::/129", "east",
    ])
    func `CON-8 a value that is neither an address nor a subnet never matches`(value: String) throws
    {
        #expect(try !holds("node.ip==\(value)"))
        #expect(try !holds("node.ip!=\(value)"))
    }

    @Test func `CON-9 matches the observed role instead of the desired role`() throws {
        #expect(try holds("node.role==Manager"))
        #expect(try holds("node.role!=worker"))
        #expect(try !holds("node.role==worker"))
        #expect(try !holds("node.role==leader"))
    }

    @Test func `CON-10 architectures are not normalized`() throws {
        #expect(try holds("node.platform.arch==x86_64"))
        #expect(try !holds("node.platform.arch==amd64"))
        #expect(try holds("node.platform.arch!=amd64"))
    }
}
