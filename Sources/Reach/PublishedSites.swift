package import ClusterSession
import Console
import EngineClient
import NIOCore
import PortBalancing
import SwarmModel
import SwarmStore
import Synchronization

/// Published ports of a simulated cluster, open on this machine: its services answer in a browser.
package final class PublishedSites: Sendable {
    /// What there is to tell of a port.
    package enum News: Sendable {
        case open
        /// Why it is not open yet, in words for the user.
        case refused(String)
        /// Somebody was answered; what went wrong is empty if nothing did.
        case visit(trouble: String)
    }

    package typealias Report = @Sendable (PublishedSite, News) -> Void

    private let session: any ClusterSession
    private let board: SiteBoard
    private let ports: OpenPorts

    package init(session: any ClusterSession) {
        self.session = session
        let board = SiteBoard()
        let pages = PublishedPages(session: session)
        self.board = board
        ports = OpenPorts {
            board.note($1, at: $0.number)
        } receive: { port, channel in
            let client = try ByteChannel(
                wrappingChannelSynchronously: channel,
                configuration: .init(isOutboundHalfClosureEnabled: true)
            )
            Task { await Self.serve(client, at: port.number, pages, board) }
        }
    }

    /// Opens a port until the task that runs this is canceled.
    package func open(_ port: UInt32, report: @escaping Report) async {
        let snapshot = await session.snapshot()
        if snapshot.hasRealReplicas {
            // Their own balancer has opened it, whatever its number.
            report(PublishedSite(port, among: [], lowest: 0), .open)
            return await Self.untilCanceled()
        }
        let published = Self.published(snapshot.store)
        let wish = board.add(report)
        board.want([PublishedSite(port, among: published)], by: wish, ports)
        await Self.untilCanceled()
        board.remove(wish, ports)
    }

    /// Opens all that services publish, now and later, until the task that runs this is canceled.
    package func openAll(report: @escaping Report) async {
        guard await !session.snapshot().hasRealReplicas else { return }
        let wish = board.add(report)
        for await snapshot in await session.snapshots() {
            let published = Self.published(snapshot.store)
            let sites = published.map { PublishedSite($0, among: published) }
            board.want(Set(sites), by: wish, ports)
        }
        board.remove(wish, ports)
    }

    private static func untilCanceled() async {
        while (try? await Task.sleep(for: .seconds(86_400))) != nil {}
    }

    private static func published(_ store: Store) -> Set<UInt32> {
        let ports = PortTable(store, endpoints: [:]).backends.keys
        return Set(ports.lazy.filter { $0.transport == .tcp }.map(\.number))
    }

    /// Lets nobody in any more; returns when all ports are free again.
    package func close() async { await ports.close() }

    private static func serve(
        _ client: ByteChannel,
        at port: UInt32,
        _ pages: PublishedPages,
        _ board: SiteBoard
    ) async {
        guard let site = board.site(at: port) else { return client.channel.close(promise: nil) }
        try? await client.executeThenClose { input, _ in
            guard let head = try await SimulatedRequest.head(input) else { return }
            guard let request = SimulatedRequest(head: head) else {
                return board.tell(site, .visit(trouble: "simulated containers answer HTTP alone"))
            }
            let (page, trouble) = await pages.answer(request.path, at: site.published)
            board.tell(site, .visit(trouble: trouble))
            try await client.send(page.bytes(isHead: request.isHead))
            await client.endSending()
        }
    }
}

extension PublishedSites.News {
    fileprivate init(_ state: OpenPorts.State) {
        switch state {
        case .open: self = .open
        case .refused(let words): self = .refused(words)
        }
    }
}

/// A published port, and the one of this machine that leads there.
package struct PublishedSite: Hashable, Sendable {
    package let published: UInt32
    package let local: UInt32

    /// What a browser takes.
    package var address: String { "http://localhost:\(local)" }

    /// - Parameters:
    ///   - published: the port in the cluster.
    ///   - others: all that are published there.
    ///   - lowest: the first port that this user may open here.
    init(_ published: UInt32, among others: Set<UInt32>, lowest: UInt32 = OpenPorts.lowest) {
        self.published = published
        guard published < lowest else {
            local = published
            return
        }
        // As a forwarded port: 80 becomes 8080, which many publish beside it.
        local = published + (others.contains(published + 8_000) ? 18_000 : 8_000)
    }
}

/// Who wants which ports to be open, and how they stand.
private final class SiteBoard: Sendable {
    private struct Wish {
        var sites: Set<PublishedSite> = []
        let report: PublishedSites.Report
    }

    private struct State {
        var wishes: [Int: Wish] = [:]
        /// By the port of this machine.
        var standings: [UInt32: OpenPorts.State] = [:]
        var last = 0

        /// One for each port of this machine: who publishes that very number comes first.
        var sites: [UInt32: PublishedSite] {
            Dictionary(wishes.values.flatMap(\.sites).map { ($0.local, $0) }) {
                $0.published == $0.local ? $0 : $1
            }
        }
    }

    private let state = Mutex(State())

    func add(_ report: @escaping PublishedSites.Report) -> Int {
        state.withLock { state in
            state.last += 1
            state.wishes[state.last] = Wish(report: report)
            return state.last
        }
    }

    func want(_ sites: Set<PublishedSite>, by wish: Int, _ ports: OpenPorts) {
        let (known, report) = state.withLock { state in
            let new = sites.subtracting(state.wishes[wish]?.sites ?? [])
            state.wishes[wish]?.sites = sites
            keep(&state, ports)
            let leading = state.sites
            // Those that are open already have nothing to report any more.
            let known = new.compactMap { site -> (PublishedSite, OpenPorts.State)? in
                guard leading[site.local] == site else {
                    let words = "port \(site.local) is that of another service"
                    return (site, .refused(words))
                }
                return state.standings[site.local].map { (site, $0) }
            }
            return (known, state.wishes[wish]?.report)
        }
        for (site, standing) in known { report?(site, .init(standing)) }
    }

    func remove(_ wish: Int, _ ports: OpenPorts) {
        state.withLock { state in
            state.wishes[wish] = nil
            keep(&state, ports)
        }
    }

    private func keep(_ state: inout State, _ ports: OpenPorts) {
        let local = state.sites.keys
        ports.keep(Set(local.map { ListeningPort($0) }))
        state.standings = state.standings.filter { local.contains($0.key) }
    }

    func note(_ standing: OpenPorts.State, at port: UInt32) {
        let site = state.withLock { state in
            let site = state.sites[port]
            if site != nil { state.standings[port] = standing }
            return site
        }
        if let site { tell(site, .init(standing)) }
    }

    func site(at port: UInt32) -> PublishedSite? { state.withLock { $0.sites[port] } }

    func tell(_ site: PublishedSite, _ news: PublishedSites.News) {
        let wishes = state.withLock { $0.wishes.values.filter { $0.sites.contains(site) } }
        for wish in wishes { wish.report(site, news) }
    }
}
