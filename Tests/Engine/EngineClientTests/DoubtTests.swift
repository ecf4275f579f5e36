import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Synchronization
import Testing

@testable import EngineClient

/// Tests changes whose response was lost.
///
/// The engine's state shows whether the change was applied.
@Suite(.optIn(.system)) struct DoubtTests {
    /// Whether the engine applies the change.
    enum Fate: CaseIterable { case taken, lost }
    /// How the response is lost.
    enum Loss: CaseIterable {
        case connection, leader
        var result: FakeEngine.Response {
            switch self {
            case .connection: .cut
            case .leader:
                .json(
                    #"{"message":"rpc error: code = Unknown desc = raft: failed to process the "#
                        + #"request: node lost leader status"}"#,
                    status: 500
                )
            }
        }
    }

    /// The services of an engine that applies or drops changes, and never confirms them.
    private final class Services: Sendable {
        let list: Mutex<[JSONValue]>
        let fate: Fate
        let loss: Loss

        init(_ fate: Fate, _ loss: Loss) throws {
            list = Mutex(try JSONValue(bytes: Fixture.bytes("services")).elements)
            self.fate = fate
            self.loss = loss
        }

        func response(_ call: FakeEngine.Call) -> FakeEngine.Response? {
            list.withLock { list in
                guard call.location.hasPrefix("/services") else { return nil }
                let id = call.location.split(separator: "/").dropFirst().first.map { String($0) }
                let index = list.firstIndex { $0["ID"]?.text == id }
                switch (call.method, id) {
                case ("GET", nil): return Self.json(.array(list))
                case ("GET", _):
                    return index.map { Self.json(list[$0]) }
                        ?? .json(#"{"message":"service not found"}"#, status: 404)
                default:
                    if fate == .taken { execute(call, &list, index) }
                    return loss.result
                }
            }
        }

        private func execute(_ call: FakeEngine.Call, _ list: inout [JSONValue], _ index: Int?) {
            guard let index else {
                let id = "1111111111111111111111111"
                list.append(["ID": .string(id), "Spec": call.body ?? .null])
                return
            }
            guard call.method == "POST" else {
                list.remove(at: index)
                return
            }
            list[index]["PreviousSpec"] = list[index]["Spec"]
            list[index]["Spec"] = call.body
            list[index]["Version"] = ["Index": .number("2000")]
        }

        private static func json(_ value: JSONValue) -> FakeEngine.Response {
            .json((try? OrderedJSON.compact(value)) ?? "")
        }
    }

    /// Sends a change to the engine and checks the result that the caller receives.
    private func check(
        _ fate: Fate,
        _ loss: Loss,
        _ command: (Service) -> ClusterCommand
    ) async throws -> CommandOutcome? {
        let services = try Services(fate, loss)
        let engine = try await FakeEngine.start { services.response($0) }
        let session = try await EngineSession.attach(
            to: engine.target,
            timeout: .milliseconds(200)
        )
        let service = try #require(await session.snapshot().store.services.first)
        var outcome: CommandOutcome?
        do throws(EngineError) {
            outcome = try await session.perform(command(service))
            #expect(fate == .taken)
            #expect(outcome?.warnings.first?.contains("the change was applied, but") == true)
        } catch {
            #expect(fate == .lost)
            #expect(error.message.hasSuffix("the change was not applied"), "\(error)")
        }
        #expect(engine.calls.count { $0.method != "GET" } == 1, "it was sent once")
        await session.close()
        await engine.stop()
        return outcome
    }

    @Test(arguments: Fate.allCases, Loss.allCases)
    func `verifies an update by its content`(fate: Fate, loss: Loss) async throws {
        _ = try await check(fate, loss) { service in
            var spec = service.spec
            spec.task.container.image = "web:3.0"
            return .updateService(service.id, version: service.meta.version, spec: spec)
        }
    }

    @Test(arguments: Fate.allCases, Loss.allCases)
    func `verifies a creation by the object's name`(fate: Fate, loss: Loss) async throws {
        let outcome = try await check(fate, loss) { _ in .createService(ServiceSpec(name: "new")) }
        #expect(outcome?.createdID == (fate == .taken ? "1111111111111111111111111" : nil))
    }

    @Test(arguments: Fate.allCases, Loss.allCases)
    func `verifies a removal by the object's absence`(fate: Fate, loss: Loss) async throws {
        _ = try await check(fate, loss) { .removeService($0.id) }
    }

    @Test(arguments: Fate.allCases)
    func `verifies a rollback by the restored spec`(fate: Fate) async throws {
        let services = try Services(fate, .connection)
        let old = try #require(services.list.withLock { $0.first })
        let query = [(name: "version", value: "1175"), (name: "rollback", value: "previous")]
        let path = "/services/pz12cv589znvtmstl8yfmcqhe"
        let request = EngineRequest(.post, path + "/update", query: query, body: old["Spec"])
        let trace = try #require(ChangeTrace(request, before: old["Spec"]) { _, _ in nil })
        #expect(trace.question == EngineRequest(.get, path))
        #expect(trace.finding(in: old) == .untouched)
        var new = old
        new["Version"] = ["Index": .number("1180")]
        // Changes to the update status also increment the version.
        #expect(trace.finding(in: new) == .untouched)
        new["Spec"] = old["PreviousSpec"]
        #expect(trace.finding(in: new) == .done(id: nil))
    }

    @Test func `distinguishes another client's change from its own`() throws {
        var object = try #require(try JSONValue(bytes: Fixture.bytes("services")).elements.first)
        let before = try #require(object["Spec"])
        var after = before
        after["Labels"] = ["a": "1"]
        let request = EngineRequest(
            .post,
            "/services/x/update",
            query: [(name: "version", value: "1175")],
            body: after
        )
        let trace = try #require(ChangeTrace(request, before: before) { _, _ in nil })
        var theirs = before
        theirs["Labels"] = ["b": "2"]
        object["Version"] = ["Index": .number("1200")]
        object["Spec"] = theirs
        #expect(trace.finding(in: object) == .overtaken)
        // In this case, the other client's change followed ours.
        object["PreviousSpec"] = after
        #expect(trace.finding(in: object) == .done(id: nil))
        #expect(trace.finding(in: nil) == .overtaken)
    }

    @Test func `ignores the defaults that the engine adds to a spec`() throws {
        var object = try #require(try JSONValue(bytes: Fixture.bytes("services")).elements.first)
        let before = try #require(object["Spec"])
        var desired = try before.decoded(ServiceSpec.self)
        desired.task.container.image = "web:3.0"
        // Docker's client omits this field, but engines return it.
        desired.task.container.isolation = ""
        let request = EngineRequest(
            .post,
            "/services/x/update",
            query: [(name: "version", value: "1175")],
            body: try JSONValue(encoding: desired)
        )
        let trace = try #require(ChangeTrace(request, before: before) { _, _ in nil })
        object["Version"] = ["Index": .number("1200")]
        #expect(trace.finding(in: object) == .untouched)
        desired.task.container.isolation = "default"
        object["Spec"] = try JSONValue(encoding: desired)
        #expect(trace.finding(in: object) == .done(id: nil))
        desired.task.container.image = "web:4.0"
        object["Spec"] = try JSONValue(encoding: desired)
        object["PreviousSpec"] = before
        #expect(trace.finding(in: object) == .overtaken)
    }

    @Test func `immediately reports an unsent request as not applied`() async throws {
        let engine = try await FakeEngine.start()
        let connection = try await EngineConnection.open(engine.target)
        await engine.stop()
        // Use up the open connection, which fails with the next request.
        _ = try? await connection.send(EngineRequest(.get, "/info"))
        let failure = await #expect(throws: DeliveryError.self) {
            try await connection.deliver(EngineRequest(.post, "/services/create", body: [:]))
        }
        #expect(failure?.leavesDoubt == false)
        await connection.close()
    }

    @Test func `returns an ordinary error immediately`() async throws {
        let rejection = #"{"message":"rpc error: code = Unknown desc = update out of sequence"}"#
        let engine = try await FakeEngine.start {
            $0.method == "DELETE" ? .json(rejection, status: 500) : nil
        }
        let session = try await EngineSession.attach(to: engine.target)
        let service = try #require(await session.snapshot().store.services.first)
        let error = await #expect(throws: EngineError.self) {
            try await session.perform(.removeService(service.id))
        }
        #expect(error == .outOfSequence)
        await session.close()
        await engine.stop()
    }
}
