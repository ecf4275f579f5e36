import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Renders the result of a DNS lookup.
struct LookupText {
    let cluster: ClusterState
    let query: NameQuery
    let lookup: Lookup?

    func lines() -> [Line] {
        var text = Description()
        text.section("Query")
        text.field("Name", query.name)
        text.field("Client", client)
        text.field("Networks", networks)
        text.section("Response")
        switch lookup?.answer {
        case nil: text.line(Line("  resolving …", .dim))
        case .failure(let error): text.field("Rejected", error.message, .bad)
        case .success(let answer): describe(answer, into: &text)
        }
        text.line(Line())
        text.line(
            Line("  simulated response of the container's embedded DNS server (127.0.0.11)", .dim)
        )
        return text.lines
    }

    private var client: String {
        guard let task = cluster.store.task(query.task) else {
            return localized("a task that no longer exists")
        }
        let node = task.nodeID.map { localized(" on \(cluster.nodeName($0))") } ?? ""
        return "\(cluster.slotName(of: task))\(node)"
    }

    private var networks: String {
        guard case .success(let answer)? = lookup?.answer else { return "" }
        let names = answer.searched.map { cluster.name(of: .network($0)).string }
        return names.isEmpty ? localized("none with DNS") : names.joined(separator: ", ")
    }

    private func describe(_ answer: NameAnswer, into text: inout Description) {
        text.field("Result", found(answer), answer.kind == .unknown ? .bad : .ok)
        text.field("Reason", answer.note, .warn)
        if answer.records.isEmpty { return }
        text.line(Line())
        for record in answer.records { text.line(line(record)) }
        switch answer.kind {
        case .virtualIP:
            let network = answer.network.map { cluster.name(of: .network($0)).string } ?? ""
            text.line(Line())
            text.line(
                Line("  connections are balanced round-robin across the tasks on \(network)", .dim)
            )
        case .roundRobin, .tasks:
            text.line(Line())
            text.line(Line("  the DNS server shuffles the addresses in each response", .dim))
        case .container, .reverse, .hostsFile, .unknown: break
        }
    }

    private func found(_ answer: NameAnswer) -> LocalizedText {
        let location =
            answer.network.map { localized(" on \(cluster.name(of: .network($0)))") } ?? ""
        return switch answer.kind {
        case .virtualIP: "the virtual IP of a service\(location)"
        case .roundRobin: "all tasks of a service in dnsrr endpoint mode\(location)"
        case .tasks: "all tasks\(location)"
        case .container: "a container name\(location)"
        case .reverse: "a reverse lookup\(location)"
        case .hostsFile: "an extra host in the container's /etc/hosts"
        case .unknown: "not found (NXDOMAIN)"
        }
    }

    private func line(_ record: NameAnswer.Record) -> Line {
        var line: Line = [Span("  " + record.address.safe.spaced(toWidth: 16), .accent)]
        switch record.owner {
        case .service: line += Span("service \(record.name)", .text)
        case .host: line += Span(record.name, .text)
        case .task(let id):
            let task = cluster.store.task(id)
            line += Span((task.map { cluster.slotName(of: $0) } ?? "").spaced(toWidth: 24), .text)
            line += Span(" ", .text)
            if let node = task?.nodeID {
                line += Span(cluster.nodeName(node).spaced(toWidth: 10), .text)
            }
            line += Span(" " + record.name, .dim)
        }
        return line
    }
}
