import Agents
import Basics
import ContainerShell
import SwarmModel
import SwarmStore

// Answers the DNS lookups, HTTP requests and secret reads of commands that run in simulated
// containers.
extension World {
    /// The maximum number of times that the containers' pending queries are answered without time
    /// advancing.
    ///
    /// Further queries wait until time advances.
    private static let roundsMaximum = 16

    mutating func respondToCommands() {
        for _ in 0..<Self.roundsMaximum {
            let questions = agents.takeQuestions()
            if questions.isEmpty { return }
            // Caches the address lookups for all pings of this moment.
            var owners: [String: Bool] = [:]
            for question in questions {
                let output = response(question, &owners)
                agents.respond(question, with: output, now: now)
            }
        }
    }

    private mutating func response(
        _ question: Agents.CommandQuestion,
        _ owners: inout [String: Bool]
    ) -> ShellOutput {
        do throws(EngineError) {
            switch question.question {
            case .lookUp(let name):
                let answer = try answer(to: NameQuery(name, from: question.task))
                return ShellResponses.lookUp(name, answer)
            case .address(let host):
                let answer = try answer(to: NameQuery(host, from: question.task))
                return ShellResponses.address(host, answer)
            case .echo(let address):
                let isThere =
                    SimulatedInternet.has(address)
                    ? true : owners[address] ?? store.hasOwner(ofAddress: address)
                owners[address] = isThere
                let isDropped = store.drops(
                    pingFrom: question.task,
                    to: address,
                    topology.overlayFaults
                )
                return ShellOutput(code: isThere && !isDropped ? 0 : 1)
            case .fetch(let fetch): return try page(fetch, for: question.task)
            case .secret(let id):
                // Secrets stay encrypted inside the simulation. Only `docker exec` shows the
                // plaintext.
                let isThere = store.secret(id) != nil
                return isThere
                    ? .out("(simulated) sealed\n") : .error("cat: the secret is gone\n", code: 1)
            case .signalFirst: return ShellOutput()
            }
        } catch {
            return .error(error.message + "\n", code: 1)
        }
    }

    private mutating func page(
        _ fetch: ShellFetch,
        for task: TaskID
    ) throws(EngineError) -> ShellOutput {
        let target = store.requestTarget(host: fetch.host, port: fetch.port, from: task)
        guard let report = try request(target, count: 1).requests else {
            return ShellOutput(code: 1)
        }
        if case .unknownName = report.failure, let page = SimulatedInternet.page(fetch) {
            return page
        }
        let image = report.traces.first.flatMap { store.task($0.task)?.image } ?? ""
        let path = fetch.path.prefix { $0 != "?" }
        let response = agents.catalog.profile(of: image)?.answers.first { $0.path == path }
        return ShellResponses.fetch(fetch, report, body: response?.body.source)
    }

    /// Applies the file changes of a command that ran in a container.
    mutating func changeFiles(
        of task: TaskID,
        _ changes: [UInt8]
    ) throws(EngineError) -> CommandOutcome {
        guard let edits = try? BinaryCoder.decode(FileTree.Edits.self, from: changes) else {
            throw EngineError(status: 400, message: "cannot decode the file changes")
        }
        guard agents.changeFiles(of: task, edits) else {
            throw EngineError(status: 404, message: "No such container: \(task)")
        }
        return CommandOutcome()
    }
}
