import Basics
import Cells
import ClusterSession
import SwarmModel

/// Ports of tasks' containers that this console has opened on this machine.
struct ForwardList: Sendable {
    struct Entry: Sendable {
        let id: NodeCallID
        /// The one over there.
        let port: Int
        /// The one of this machine that was asked for; `nil` for one that is free.
        let localPort: Int?
        /// `web.2`, which stays when the task has been replaced; `web` for a published port.
        let name: SafeText
        /// Whether any replica may answer, and a browser shows what it does.
        var isPublished = false
        /// `nil` while it is being opened.
        var state: Result<ForwardedPort, EngineError>?

        /// What a browser takes; `nil` while nothing is open.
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

    // MARK: - As a page

    /// A line for each.
    func lines() -> [Line] {
        guard !entries.isEmpty else {
            return [Line("no port is open: forward TASK PORT opens one on this machine", .dim)]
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
                Span("looking for a way there …", .dim),
            ]
        case .failure(let error):
            let local = "–".safe.padded(toWidth: Self.addressWidth)
            return [
                Span("✗ ", .bad), Span(local, .dim), Span("→ \(target)"), Span(error.message, .bad),
            ]
        case .success(let local):
            let words: LocalizedText =
                "\(local.open) open, \(local.total) in all, by \(local.way)"
            var line: Line = [
                Span("● ", local.trouble.isEmpty ? .ok : .warn),
                Span(local.address.safe.padded(toWidth: Self.addressWidth), .accent),
                Span("→ \(target)"), Span(words, .dim),
            ]
            if !local.trouble.isEmpty { line += Span("  \(local.trouble)", .warn) }
            return line
        }
    }
}
