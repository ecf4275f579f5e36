import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Reports
import SwarmModel

/// The local ports that this console forwards to containers.
struct ForwardList: Sendable {
    struct Entry: Sendable {
        let id: NodeCallID
        /// The container port or published port that connections are forwarded to.
        let port: Int
        /// The requested local port, or `nil` to use any free port.
        let localPort: Int?
        /// The task's slot name, such as `web.2`, or the service name for a published port.
        let name: SafeText
        /// Whether this is a published port, which any replica can serve and which opens in a
        /// browser.
        var isPublished = false
        /// The forwarded port or the error, or `nil` while the port is being opened.
        var state: Result<ForwardedPort, EngineError>?

        /// The local URL, or `nil` if the port is not open.
        var address: String? { (try? state?.get()).map { "http://\($0.address)" } }
    }

    private(set) var entries: [Entry] = []

    subscript(id: NodeCallID) -> Entry? { entries.first { $0.id == id } }

    mutating func add(_ entry: Entry) { entries.append(entry) }

    mutating func set(_ state: Result<ForwardedPort, EngineError>, of id: NodeCallID) {
        guard let index = entries.firstIndex(where: { $0.id == id }) else { return }
        entries[index].state = state
    }

    mutating func remove(_ id: NodeCallID) { entries.removeAll { $0.id == id } }

    // MARK: - Page

    /// Returns one line per forwarded port.
    func lines() -> [Line] {
        guard !entries.isEmpty else {
            return [Line("no forwarded ports: use forward TASK PORT to forward one", .dim)]
        }
        let width = entries.map { $0.name.width + "\($0.port)".count + 1 }.max() ?? 0
        return entries.map { $0.line(nameWidth: width) }
    }
}

extension ForwardList.Entry {
    private static let addressWidth = 17

    fileprivate func line(nameWidth: Int) -> Line {
        let target = (name + ":\(port)".safe).padded(toWidth: nameWidth + 2)
        switch state {
        case nil:
            let local = "localhost:…".safe.padded(toWidth: Self.addressWidth)
            return [
                Span("◐ ", .progress), Span(local, .dim), Span("→ \(target)"),
                Span("connecting …", .dim),
            ]
        case .failure(let error):
            let local = "–".safe.padded(toWidth: Self.addressWidth)
            return [
                Span("✗ ", .bad), Span(local, .dim), Span("→ \(target)"), Span(error.message, .bad),
            ]
        case .success(let local):
            let message: LocalizedText =
                "\(local.open) open, \(local.total) total, via \(local.transport)"
            var line: Line = [
                Span("● ", local.problem.isEmpty ? .ok : .warn),
                Span(local.address.safe.padded(toWidth: Self.addressWidth), .accent),
                Span("→ \(target)"), Span(message, .dim),
            ]
            if !local.problem.isEmpty { line += Span("  \(local.problem)", .warn) }
            return line
        }
    }
}
