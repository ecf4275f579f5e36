import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel

/// A shareable address of a view, such as `services/web/logs` or `tasks?failed`.
struct ViewAddress: Hashable, Sendable {
    /// A view of one object, such as its logs.
    ///
    /// An address without a view selects the object's row in its list.
    enum Part: String, Hashable, Sendable, CaseIterable {
        case tasks, services, volumes, logs, rollout, describe, json, why, releases
    }

    /// The addressed object's name and view.
    ///
    /// The object's kind comes from the list name in `location`.
    struct Subject: Hashable, Sendable {
        var name: String
        var part: Part?
    }

    /// The name of a list, or the command that opens a page.
    var location: String
    var subject: Subject?
    /// The list filter, as typed after `/`.
    var filter = ""

    /// The pages that have no object, named by the commands that open them.
    static let pages = [
        "dashboard", "swarm", "events", "history", "messages", "aliases", "ops", "help", "checks",
        "maintenance", "updates", "problems", "replicas",
    ]
    /// Maps each plural to its object kind.
    static let kinds = Dictionary(uniqueKeysWithValues: ViewCommands.kinds.map { ($0 + "s", $0) })

    init(_ location: String, _ subject: Subject? = nil, filter: String = "") {
        self.location = location
        self.subject = subject
        self.filter = filter
    }

    /// Parses `PLACE[/NAME[/PART]][?FILTER]`.
    ///
    /// Names may contain slashes, as image names do.
    init(_ text: String) {
        let halves = text.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let path = halves.first ?? ""
        let fields = path.split(separator: "/", maxSplits: 1)
        let first = fields.first.map { String($0) } ?? ""
        // `deck` is an alias that saved addresses may still use.
        location = first == "deck" ? "dashboard" : first
        filter = halves.count > 1 ? String(halves[1]) : ""
        guard fields.count == 2 else { return }
        var name = fields[1]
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
        var text = location
        if let subject {
            text += "/" + subject.name
            if let part = subject.part { text += "/" + part.rawValue }
        }
        return filter.isEmpty ? text : text + "?" + filter
    }
}

// MARK: - Current view

extension ConsoleModel {
    /// The address of the current view, or `nil` if the view exists only in this console.
    var address: ViewAddress? {
        switch pages.top.body {
        case .dashboard: ViewAddress("dashboard")
        case .table(let page): address(of: page)
        case .rollout(let page): address(of: page.subject, .rollout)
        case .logs(let page): page.target.reference.flatMap { address(of: $0, .logs) }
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
        // Managers are nodes, but they have their own list.
        if case .managers = page.kind { found.location = page.kind.noun }
        found.filter = page.filter.text
        return found
    }

    private func address(of content: TextPage.Content) -> ViewAddress? {
        switch content {
        case .describe(let reference): address(of: reference, .describe)
        case .json(let reference): address(of: reference, .json)
        case .why(.task(let id)): address(of: .task(id), .why)
        case .why(.next(let id)): address(of: .service(id), .why)
        case .releases(let subject): address(of: subject, .releases)
        case .maintenance: ViewAddress("maintenance")
        case .swarm: ViewAddress("swarm")
        case .events: ViewAddress("events")
        case .history: ViewAddress("history")
        case .messages: ViewAddress("messages")
        case .aliases: ViewAddress("aliases")
        case .operations: ViewAddress("ops")
        case .help: ViewAddress("help")
        case .updates: ViewAddress("updates")
        case .checks: ViewAddress("checks")
        case .storage(.disks(nil)): ViewAddress("disks")
        default: nil
        }
    }

    /// Addresses an object by name if the name resolves to it, and otherwise by ID.
    private func address(
        of reference: ObjectReference,
        _ part: ViewAddress.Part? = nil
    ) -> ViewAddress? {
        guard let cluster else { return nil }
        let kind = ClusterState.kindWord(of: reference)
        // Standalone containers have no list of their own.
        guard ViewAddress.kinds[kind + "s"] != nil else { return nil }
        var name = cluster.name(of: reference).string
        if (try? NameResolver(cluster: cluster).object(kind, name)) != reference {
            name = reference.fullID
        }
        return ViewAddress(kind + "s", .init(name: name, part: part))
    }

    /// Opens the view at an address.
    ///
    /// - Throws: An error that names the part of the address that was not found.
    mutating func open(_ address: ViewAddress) throws(PromptError) -> [ConsoleEffect] {
        guard let subject = address.subject else {
            let locations = ViewAddress.pages + ViewAddress.kinds.keys.sorted() + ["managers"]
            guard locations.contains(address.location) else {
                let known = locations.joined(separator: ", ")
                throw PromptError("unknown view \(address.location); use one of \(known)")
            }
            let effects = try run(line: address.location)
            narrow(to: address.filter)
            return effects
        }
        let kind = address.location == "managers" ? "node" : ViewAddress.kinds[address.location]
        guard let kind else {
            let known = ViewAddress.kinds.keys.sorted().joined(separator: ", ")
            throw PromptError("unknown kind \(address.location); use one of \(known)")
        }
        let reference = try resolver().object(kind, subject.name)
        let effects =
            if let part = subject.part {
                try open(part, of: reference, address)
            } else {
                openTable(list(address.location), at: reference)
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
    ) throws(PromptError) -> [ConsoleEffect] {
        switch (part, reference) {
        case (.tasks, .service(let id)): return openTable(.tasks(.service(id)))
        case (.tasks, .stack(let name)): return openTable(.tasks(.stack(name)))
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
        case (.logs, .stack): return openLogs(.merged([reference]))
        case (.rollout, .service(let id)): return openRollout(id)
        case (.rollout, .stack): return openRollout(of: reference)
        case (.releases, .service), (.releases, .stack): return openText(.releases(reference))
        case (.describe, _): return openText(.describe(reference))
        case (.json, _): return openText(.json(reference))
        case (.why, .service(let id)): return openText(.why(.next(id)))
        case (.why, .task(let id)): return openText(.why(.task(id)))
        default:
            throw PromptError("\(address.location) have no \(part.rawValue) view")
        }
    }
}

/// Commands that open a view by address and copy the current address.
enum AddressCommands {
    static let all: [Command] = [
        Command(
            "goto VIEW",
            "open a view by address, such as services/web/logs or tasks?failed",
            aliases: ["at"],
            arguments: [.text],
            counts: 1...20,
            takesOptions: true,
            readsLine: true
        ) { model, call throws(PromptError) in
            // Use the raw line, because a filter may contain spaces.
            let text = call.line.drop { $0 != " " }.drop { $0 == " " }
            return try model.open(ViewAddress(String(text)))
        },
        Command(
            "address",
            "copy this view's address, for use with skep attach --at VIEW",
            aliases: ["where"]
        ) {
            model,
            _ throws(PromptError) in
            guard let address = model.address else {
                throw PromptError(
                    "this page has no address because it exists only in this console"
                )
            }
            let text = address.text
            model.toast(
                "this view's address is \(text); open it with skep attach --at",
                .information
            )
            return model.settings.usesClipboard ? [.copy(text)] : []
        },
    ]
}
