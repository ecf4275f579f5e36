import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel

extension ConsoleModel {
    mutating func openText(_ content: TextPage.Content) -> [ConsoleEffect] {
        pages.pushText(TextPage(content))
        arrive()
        // Start at the end, where the newest entries are.
        if content == .operations || content == .raw(.events),
            case .text(let page) = pages.top.body, page.rows == nil
        {
            moveTextToEnd()
        }
        return loadJSONIfNeeded()
    }

    mutating func describeSelection() -> [ConsoleEffect] {
        selection.map { openText(.describe($0)) } ?? []
    }

    mutating func openJSONOfSelection() -> [ConsoleEffect] {
        selection.map { openText(.json($0)) } ?? []
    }

    /// Switches between an object's description and its JSON.
    mutating func switchText() -> [ConsoleEffect] {
        guard case .text(let page) = pages.top.body else { return [] }
        switch page.content {
        case .describe(let reference): replaceText(.json(reference))
        case .json(let reference): replaceText(.describe(reference))
        case .swarm(let reveals): replaceText(.raw(.swarm(reveals: reveals)))
        case .raw(.swarm(let reveals)): replaceText(.swarm(reveals: reveals))
        case .operations: replaceText(.raw(.operations))
        case .raw(.operations): replaceText(.operations)
        case .aliases: replaceText(.raw(.aliases))
        case .raw(.aliases): replaceText(.aliases)
        // These pages were pushed on top of the event list, so return to it.
        case .raw(.event), .raw(.events): return goBack()
        case .help, .plan, .lookup, .requests, .zones, .joinToken, .unlockKey, .events, .messages,
            .lessons, .copy, .plugin, .whatIf, .why, .safeDrain, .rebalance, .checks, .updates,
            .forwards,
            .docker, .access, .storage, .diagnostics, .releases, .maintenance, .subcommand,
            .history:
            break
        }
        return loadJSONIfNeeded()
    }

    mutating func toggleCredentials() -> [ConsoleEffect] {
        guard case .text(var page) = pages.top.body else { return [] }
        page.showsCredentials.toggle()
        pages.top.body = .text(page)
        refreshText()
        return loadJSONIfNeeded()
    }

    private mutating func replaceText(_ content: TextPage.Content) {
        pages.replaceText(with: TextPage(content))
        arrive()
    }

    private mutating func loadJSONIfNeeded() -> [ConsoleEffect] {
        guard case .text(var page) = pages.top.body, let effect = loading(of: page.content) else {
            return []
        }
        guard history.past == nil else {
            page.lines = [
                Line(
                    "JSON is available only for the current state; press F8 to return to it",
                    .warn
                )
            ]
            pages.top.body = .text(page)
            return []
        }
        page.isLoading = true
        pages.top.body = .text(page)
        return [effect]
    }

    /// Returns the effect that loads a page's JSON, or `nil` if the console generates the JSON.
    private func loading(of content: TextPage.Content) -> ConsoleEffect? {
        switch content {
        case .json(.image), .json(.container): nil
        case .json(.stack(let name)):
            .loadParts(.stack(name), cluster?.stacks.members[name]?.references ?? [])
        case .json(let reference): .loadJSON(reference)
        case .raw(.swarm): writesSwarm ? nil : .loadSwarm
        default: nil
        }
    }

    mutating func handle(json text: String?, of reference: ObjectReference) {
        for index in pages.path.indices {
            guard case .text(var page) = pages.path[index].body, page.content == .json(reference)
            else {
                continue
            }
            page.isLoading = false
            page.lines =
                text.map {
                    RawReader.lines(
                        page.showsCredentials ? $0 : RawReader.hidingCredentials(in: $0)
                    )
                } ?? [Line("the object no longer exists", .bad)]
            pages.path[index].body = .text(page)
        }
    }

    mutating func openHelp(_ form: TextPage.HelpForm) {
        if case .text(let open) = pages.top.body, open.content == .help {
            _ = pages.pop()
            // Pressing the same key again closes the help.
            if open.help == form, !form.isSearch { return arrive() }
        }
        var page = TextPage(.help)
        page.help = form
        pages.push(.text(page))
        refreshHelp()
    }

    mutating func shiftText(by columns: Int) -> [ConsoleEffect] {
        guard case .text(var page) = pages.top.body else { return [] }
        page.left = max(0, page.left + columns)
        pages.top.body = .text(page)
        return []
    }

    mutating func moveTextToEnd() { _ = move(.bottom) }

    /// Rebuilds the current text page if it shows changing data.
    mutating func refreshText() {
        guard case .text(var page) = pages.top.body else { return }
        switch page.content {
        case .describe(let reference):
            guard let cluster else { return }
            let lines = CredentialMask.$isRevealed.withValue(page.showsCredentials) {
                Describer(cluster: cluster, rollouts: shownRollouts, now: clusterNow).lines(
                    about: reference
                )
            }
            page.lines = Description.fitting(
                withUsage(lines, of: reference),
                width: layout.logArea.columns
            )
        case .operations:
            let log = OperationText.lines(
                operations.operations,
                ofRecording: replay != nil,
                width: layout.logArea.columns
            )
            showOperations(above: log, on: &page)
        case .history:
            let lines = changeList.lines(width: layout.logArea.columns)
            page.isLoading = lines == nil
            page.lines = lines ?? []
        case .releases(let subject):
            guard let cluster else { return }
            CredentialMask.$isRevealed.withValue(page.showsCredentials) {
                ReleasesText(of: subject, in: cluster).show(
                    on: &page,
                    width: layout.logArea.columns
                )
            }
        case .maintenance:
            guard let cluster, let maintenanceStatus = shownMaintenance else { return }
            let size = Size(columns: layout.logArea.columns, rows: layout.textHeight)
            page.lines = MaintenanceText(
                maintenanceStatus: maintenanceStatus,
                cluster: cluster,
                problems: findings.problems,
                size: size
            ).lines()
        case .subcommand(let id):
            let follows = page.top >= page.lines.count - layout.textHeight
            page.lines = subcommands[id]?.page(width: layout.logArea.columns) ?? []
            if follows, subcommands[id]?.call.isChange == true { page.top = page.lines.count }
        case .plan(let id):
            // Keep the newest step visible unless the user has scrolled away.
            let end = max(0, page.lines.count - layout.textHeight)
            let follows = stacks.plans[id]?.hasBegun == true && page.top >= end
            page.lines =
                stacks.plans[id].map { PlanText.lines($0, width: layout.logArea.columns) } ?? []
            if follows { page.top = max(0, page.lines.count - layout.textHeight) }
        case .lookup(let query):
            guard let cluster else { return }
            page.lines = wrapped(
                LookupText(cluster: cluster, query: query, lookup: networks.lookups[query]).lines()
            )
        case .requests(let id):
            guard let cluster, let run = networks.requestRuns[id] else { return }
            page.lines = RequestText(
                cluster: cluster,
                run: run,
                width: layout.logArea.columns
            ).lines()
        case .zones:
            guard let cluster else { return }
            page.lines = ZonesText(cluster: cluster).lines()
        case .joinToken(let role):
            guard let cluster else { return }
            page.lines = wrapped(SwarmText(cluster: cluster).joinToken(role))
        case .unlockKey(let outdated):
            guard let cluster else { return }
            page.lines = wrapped(SwarmText(cluster: cluster).unlockKey(replacing: outdated))
        case .whatIf(let id):
            guard let cluster, let entry = forecasts.requests[id],
                let question = forecasts.whatIfs[id]
            else { return }
            page.lines = ForecastText(
                cluster: cluster,
                entry: entry,
                width: layout.logArea.columns
            ).pageLines(of: question)
        case .why(let question):
            guard let cluster else { return }
            page.lines = WhyText(
                cluster: cluster,
                question: question,
                deceased: postMortem.inquiry?.question == question ? postMortem.inquiry?.task : nil,
                postMortem: postMortem.inquiry?.response,
                placement: forecasts.placements[question]?.result,
                unavailableReason: unavailableReason,
                findings: explainedFindings(in: cluster),
                width: layout.logArea.columns
            ).lines()
        case .safeDrain(let id):
            guard let drain = drains[id] else { return }
            page.lines = DrainText(run: drain, width: layout.logArea.columns).lines()
        case .rebalance:
            guard let cluster, let rebalance = rebalances.last else { return }
            page.lines = RebalanceText(
                run: rebalance,
                cluster: cluster,
                width: layout.logArea.columns
            ).lines()
        case .checks:
            guard let cluster else { return }
            let list = ProblemList(
                checks.look(at: cluster.at(clusterNow), now: now),
                showsRisks: page.showsRisks,
                width: layout.logArea.columns
            )
            let cursor = page.cursor
            let wasCalm = page.problems.first?.isUrgent != true
            page.problems = list.rows
            page.show(
                list.lines,
                rows: .init(lines: list.rows.map(\.line), keys: list.rows.map(\.key))
            )
            // Enter must never act on a row that new problems have pushed out of view.
            if let moved = page.cursor, moved != cursor {
                let isFirstProblem = wasCalm && list.rows.first?.isUrgent == true
                page.moveCursor(to: isFirstProblem ? 0 : moved, height: layout.textHeight)
            }
        case .diagnostics(let topic):
            guard let cluster,
                let lines = diagnostics.lines(about: topic, cluster, width: layout.logArea.columns)
            else { return }
            page.lines = lines
        case .access(let topic): page.lines = lines(about: topic)
        case .forwards:
            page.lines = forwards.list.lines()
            page.moveCursor(to: page.cursor ?? 0, height: layout.textHeight)
        case .storage(let view):
            guard let lines = storageLines(of: view, isEmpty: page.lines.isEmpty) else { return }
            page.lines = lines
        case .swarm(let reveals):
            guard let cluster else { return }
            page.lines = SwarmSettingsText(cluster: cluster, reveals: reveals).lines()
        case .events:
            guard let cluster else { return }
            page.lines = Describer.events(shownEvents, dropped: events.dropped, in: cluster)
            page.follow(
                events: shownEvents.count + events.dropped,
                height: layout.textHeight
            )
        case .plugin(let id): page.lines = plugins.runs[id]?.text ?? []
        case .lessons:
            page.isLoading = settings.lessons == nil
            page.lines = wrapped(
                LessonListText.lines(settings.lessons ?? [], language: settings.language.rawValue),
                indent: 6
            )
        case .copy: page.lines = wrapped(cluster.map(CopyText.lines) ?? [], indent: 4)
        case .aliases: page.lines = wrapped(AliasText.lines(settings.aliases), indent: 18)
        case .docker: page.lines = docker.lines(width: layout.logArea.columns)
        case .messages: page.lines = MessageText.lines(messages, width: layout.logArea.columns)
        case .json(.image(let name)):
            guard let cluster else { return }
            page.lines =
                cluster.image(named: name)
                .map { RawReader.lines(RawReader(cluster: cluster).image($0)) }
                ?? [Line("the object no longer exists", .bad)]
        case .json(.container(let id, _)):
            guard let cluster else { return }
            page.lines =
                cluster.singleContainer(id)
                .map { RawReader.lines(RawReader(cluster: cluster).container($0)) }
                ?? [Line("the object no longer exists", .bad)]
        case .raw(let raw):
            guard let lines = rawLines(of: raw) else { return }
            page.lines = lines
        case .help, .json, .updates: return
        }
        page.scroll(by: 0, height: layout.textHeight)
        pages.top.body = .text(page)
    }

    /// Wraps lines to the page width at word boundaries.
    private func wrapped(_ lines: [Line], indent: Int? = nil) -> [Line] {
        lines.flatMap { $0.wrapped(toWidth: layout.logArea.columns, indent: indent) }
    }

    /// Writes the screen's content to a file, and shows a toast if that will take a while.
    mutating func save(to destination: SaveDestination? = nil) -> [ConsoleEffect] {
        if case .chosen(let path, let line)? = destination, SavedPicture.isPicture(path) {
            return [
                .savePicture(
                    SavedPicture(grid: view(self, size: size)),
                    path: path,
                    forcedBy: line
                )
            ]
        }
        if let count = logBuffer?.count, count >= Self.manyLines {
            toast("saving \(count) lines …", .information)
        }
        return [.save(savedText, destination: destination ?? .named(savedName))]
    }

    private static let manyLines = 100_000

    /// The default file name for the current screen.
    var savedName: String {
        if case .logs = pages.top.body { return "skep-logs.txt" }
        let fields = surface.title.lowercased().split { !$0.isLetter && !$0.isNumber }
        return "skep-\(fields.joined(separator: "-")).txt"
    }

    private var savedText: SavedText {
        switch pages.top.body {
        case .text(let page):
            return SavedText(page.lines.map(\.text.string).joined(separator: "\n") + "\n")
        case .logs(let page):
            guard let buffer = page.stream.flatMap({ logs.buffers[$0] }) else { break }
            return SavedText(logText(page, buffer))
        case .dashboard, .table, .rollout: break
        }
        return SavedText(view(self, size: size).text + "\n")
    }
}
