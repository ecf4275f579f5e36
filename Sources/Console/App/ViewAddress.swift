import Basics
import ClusterSession
import SwarmModel

/// Where a view is, in words that can be sent to somebody: `services/web/logs` or `tasks?failed`.
struct ViewAddress: Hashable, Sendable {
    /// What of an object is shown; without one, it is its row in the list of its kind.
    enum Part: String, Hashable, Sendable, CaseIterable {
        case tasks, services, volumes, logs, rollout, describe, json, why
    }

    /// The object that it is about, by the plural of its kind and its name.
    struct Subject: Hashable, Sendable {
        var name: String
        var part: Part?
    }

    /// A list's noun, or the command that opens a page.
    var place: String
    var subject: Subject?
    /// What a list is narrowed to, as typed behind `/`.
    var filter = ""

    /// Pages that are about no object, by the command that opens them.
    static let pages = ["deck", "swarm", "events", "messages", "aliases", "ops", "help", "checks"]
    /// The kinds of objects by their plurals.
    static let kinds = Dictionary(uniqueKeysWithValues: ViewCommands.kinds.map { ($0 + "s", $0) })

    init(_ place: String, _ subject: Subject? = nil, filter: String = "") {
        self.place = place
        self.subject = subject
        self.filter = filter
    }

    /// Reads `PLACE[/NAME[/PART]][?FILTER]`; names may have slashes, as those of images do.
    init(_ text: String) {
        let halves = text.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let path = halves.first ?? ""
        let words = path.split(separator: "/", maxSplits: 1)
        place = words.first.map { String($0) } ?? ""
        filter = halves.count > 1 ? String(halves[1]) : ""
        guard words.count == 2 else { return }
        var name = words[1]
        while name.hasSuffix("/") { name = name.dropLast() }
        guard let slash = name.lastIndex(of: "/"),
            let part = Part(rawValue: String(name[name.index(after: slash)...]))
        else {
            subject = Subject(name: String(name))
            return
        }
        subject = Subject(name: String(name[..<slash]), part: part)
    }

    var text: String {
        var text = place
        if let subject {
            text += "/" + subject.name
            if let part = subject.part { text += "/" + part.rawValue }
        }
        return filter.isEmpty ? text : text + "?" + filter
    }
}

// MARK: - The view that is open

extension ConsoleModel {
    /// Where the view that is seen can be found again; `nil` for what only this console has.
    var address: ViewAddress? {
        switch pages.top.body {
        case .deck: ViewAddress("deck")
        case .table(let page): address(of: page)
        case .rollout(let page): address(of: .service(page.service), .rollout)
        case .logs(let page): address(of: page.target.reference, .logs)
        case .text(let page): address(of: page.content)
        }
    }

    private func address(of page: TablePage) -> ViewAddress? {
        let part: ViewAddress.Part? =
            switch page.kind {
            case .tasks: .tasks
            case .services: .services
            case .volumes: .volumes
            default: nil
            }
        var owner = page.kind.owner
        if case .services(.stack(let name)) = page.kind { owner = .stack(name) }
        let found =
            if let owner {
                address(of: owner, part)
            } else {
                page.selection.flatMap { address(of: $0) } ?? ViewAddress(page.kind.noun)
            }
        guard var found else { return nil }
        // Managers are nodes, in a list of their own.
        if case .managers = page.kind { found.place = page.kind.noun }
        found.filter = page.filter.text
        return found
    }

    private func address(of content: TextPage.Content) -> ViewAddress? {
        switch content {
        case .describe(let reference): address(of: reference, .describe)
        case .json(let reference): address(of: reference, .json)
        case .why(.task(let id)): address(of: .task(id), .why)
        case .why(.next(let id)): address(of: .service(id), .why)
        case .swarm: ViewAddress("swarm")
        case .events: ViewAddress("events")
        case .messages: ViewAddress("messages")
        case .aliases: ViewAddress("aliases")
        case .operations: ViewAddress("ops")
        case .help: ViewAddress("help")
        case .checks: ViewAddress("checks")
        case .storage(.disks(nil)): ViewAddress("disks")
        default: nil
        }
    }

    /// By its name where that finds it, else by its id.
    private func address(
        of reference: ObjectReference,
        _ part: ViewAddress.Part? = nil
    ) -> ViewAddress? {
        guard let cluster else { return nil }
        let kind = ClusterState.kindWord(of: reference)
        // Containers that no swarm started are in no list of their own.
        guard ViewAddress.kinds[kind + "s"] != nil else { return nil }
        var name = cluster.name(of: reference).string
        if (try? NameResolver(cluster: cluster).object(kind, name)) != reference {
            name = reference.fullID
        }
        return ViewAddress(kind + "s", .init(name: name, part: part))
    }

    /// Opens the view of an address.
    ///
    /// - Throws: what of it is not there.
    mutating func open(_ address: ViewAddress) throws(CommandRefusal) -> [ConsoleEffect] {
        guard let subject = address.subject else {
            let places = ViewAddress.pages + ViewAddress.kinds.keys.sorted() + ["managers"]
            guard places.contains(address.place) else {
                let known = places.joined(separator: ", ")
                throw CommandRefusal("there is no view \(address.place): \(known)")
            }
            let effects = try run(line: address.place)
            narrow(to: address.filter)
            return effects
        }
        let kind = address.place == "managers" ? "node" : ViewAddress.kinds[address.place]
        guard let kind else {
            let known = ViewAddress.kinds.keys.sorted().joined(separator: ", ")
            throw CommandRefusal("\(address.place) is none of \(known)")
        }
        let reference = try resolver().object(kind, subject.name)
        let effects =
            if let part = subject.part {
                try open(part, of: reference, address)
            } else {
                openTable(list(address.place), at: reference)
            }
        narrow(to: address.filter)
        return effects
    }

    private mutating func narrow(to filter: String) {
        guard !filter.isEmpty, case .table = pages.top.body else { return }
        applyFilter(filter)
    }

    private func list(_ noun: String) -> TableKind {
        let lists: [TableKind] = [
            .nodes, .managers, .services(.all), .tasks(.all), .stacks, .networks, .configs,
            .secrets, .volumes(.all), .images,
        ]
        return lists.first { $0.noun == noun } ?? .nodes
    }

    private mutating func open(
        _ part: ViewAddress.Part,
        of reference: ObjectReference,
        _ address: ViewAddress
    ) throws(CommandRefusal) -> [ConsoleEffect] {
        switch (part, reference) {
        case (.tasks, .service(let id)): return openTable(.tasks(.service(id)))
        case (.tasks, .node(let id)): return openTable(.tasks(.node(id)))
        case (.tasks, .network(let id)): return openTable(.tasks(.network(id)))
        case (.services, .stack(let name)): return openTable(.services(.stack(name)))
        case (.services, .network), (.services, .config), (.services, .secret),
            (.services, .volume), (.services, .image):
            return openTable(.services(.using(reference)))
        case (.volumes, .node(let id)): return openTable(.volumes(.node(id)))
        case (.logs, .service(let id)): return openLogs(.service(id))
        case (.logs, .task(let id)): return openLogs(.task(id))
        case (.logs, .node(let id)): return openLogs(.node(id))
        case (.rollout, .service(let id)): return openRollout(id)
        case (.describe, _): return openText(.describe(reference))
        case (.json, _): return openText(.json(reference))
        case (.why, .service(let id)): return openText(.why(.next(id)))
        case (.why, .task(let id)): return openText(.why(.task(id)))
        default:
            throw CommandRefusal("\(address.place) have no view \(part.rawValue)")
        }
    }
}

/// Commands that go to a view by its address, and tell it.
enum AddressCommands {
    static let all: [Command] = [
        Command(
            "at VIEW",
            "the view of an address, such as services/web/logs or tasks?failed",
            arguments: [.text],
            counts: 1...20
        ) { model, call throws(CommandRefusal) in
            // As it was typed: a filter has spaces of its own.
            let text = call.line.drop { $0 != " " }.drop { $0 == " " }
            return try model.open(ViewAddress(String(text)))
        },
        Command("where", "copies this view's address; skep attach --at VIEW opens it") {
            model,
            _ throws(CommandRefusal) in
            guard let address = model.address else {
                throw CommandRefusal("this page has no address: only this console has it")
            }
            let text = address.text
            model.toast("this view is \(text); skep attach --at opens it", .information)
            return model.settings.usesClipboard ? [.copy(text)] : []
        },
    ]
}
