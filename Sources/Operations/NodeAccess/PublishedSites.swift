package import ClusterSession
import EngineClient
import NIOCore
import NodeCalls
import PortBalancing
import SwarmModel
import SwarmStore
import Synchronization

/// Opens a simulated cluster's published ports on this machine, so that a browser can reach its
/// services.
package final class PublishedSites: Sendable {
    package enum Event: Sendable {
        case open
        /// The port could not be opened.
        ///
        /// Carries the user-facing reason.
        case refused(String)
        /// A request was handled.
        ///
        /// The error message is empty on success.
        case visit(problem: String)
    }

    package typealias Report = @Sendable (PublishedSite, Event) -> Void

    private let session: any ClusterSession
    private let requestTracker: PortRequestTracker
    private let ports: OpenPorts

    package init(session: any ClusterSession) {
        self.session = session
        let requestTracker = PortRequestTracker()
        let pages = PublishedPages(session: session)
        self.requestTracker = requestTracker
        ports = OpenPorts {
            requestTracker.note($1, at: $0.number)
        } receive: { port, channel in
            let client = try ByteChannel(
                wrappingChannelSynchronously: channel,
                configuration: .init(isOutboundHalfClosureEnabled: true)
            )
            Task { await Self.serve(client, at: port.number, pages, requestTracker) }
        }
    }

    /// Opens a port until the calling task is canceled.
    package func open(_ port: UInt32, report: @escaping Report) async {
        let snapshot = await session.snapshot()
        if snapshot.hasRealReplicas {
            // The load balancer for real replicas has already opened the port, whatever its number.
            report(PublishedSite(port, among: [], lowest: 0), .open)
            return await Self.untilCanceled()
        }
        let published = Self.published(snapshot.store)
        let requested = requestTracker.add(report)
        requestTracker.want([PublishedSite(port, among: published)], by: requested, ports)
        await Self.untilCanceled()
        requestTracker.remove(requested, ports)
    }

    /// Opens all current and future published ports until the calling task is canceled.
    package func openAll(report: @escaping Report) async {
        guard await !session.snapshot().hasRealReplicas else { return }
        let requested = requestTracker.add(report)
        for await snapshot in await session.snapshots() {
            let published = Self.published(snapshot.store)
            let sites = published.map { PublishedSite($0, among: published) }
            requestTracker.want(Set(sites), by: requested, ports)
        }
        requestTracker.remove(requested, ports)
    }

    private static func untilCanceled() async {
        while (try? await Task.sleep(for: .seconds(86_400))) != nil {}
    }

    private static func published(_ store: Store) -> Set<UInt32> {
        let ports = PortTable(store, endpoints: [:]).backends.keys
        return Set(ports.lazy.filter { $0.transport == .tcp }.map(\.number))
    }

    /// Stops accepting connections and waits until all ports are released.
    package func close() async { await ports.close() }

    private static func serve(
        _ client: ByteChannel,
        at port: UInt32,
        _ pages: PublishedPages,
        _ requestTracker: PortRequestTracker
    ) async {
        guard let site = requestTracker.site(at: port) else {
            return client.channel.close(promise: nil)
        }
        try? await client.executeThenClose { input, _ in
            guard let head = try await SimulatedRequest.head(input) else { return }
            guard let request = SimulatedRequest(head: head) else {
                return requestTracker.report(
                    site,
                    .visit(problem: "simulated containers support only HTTP")
                )
            }
            let (page, problem) = await pages.response(request.path, at: site.published)
            requestTracker.report(site, .visit(problem: problem))
            try await client.send(page.bytes(isHead: request.isHead))
            await client.endSending()
        }
    }
}

extension PublishedSites.Event {
    fileprivate init(_ state: OpenPorts.State) {
        switch state {
        case .open: self = .open
        case .refused(let message): self = .refused(message)
        }
    }
}

/// A published port and the local port that leads to it.
package struct PublishedSite: Hashable, Sendable {
    package let published: UInt32
    package let local: UInt32

    /// The URL to open in a browser.
    package var address: String { "http://localhost:\(local)" }

    /// - Parameters:
    ///   - published: the port in the cluster.
    ///   - others: all published ports of the cluster.
    ///   - lowest: the lowest port that this user may open locally.
    init(_ published: UInt32, among others: Set<UInt32>, lowest: UInt32 = OpenPorts.lowest) {
        self.published = published
        guard published < lowest else {
            local = published
            return
        }
        // As with port forwarding, 80 becomes 8080, or 18080 if 8080 is also published.
        local = published + (others.contains(published + 8_000) ? 18_000 : 8_000)
    }
}

/// Tracks the ports that each caller requested, and their status.
private final class PortRequestTracker: Sendable {
    private struct Request {
        var sites: Set<PublishedSite> = []
        let report: PublishedSites.Report
    }

    private struct State {
        var requests: [Int: Request] = [:]
        /// The status of each port, keyed by its local port number.
        var statuses: [UInt32: OpenPorts.State] = [:]
        var last = 0

        /// The published port that each local port leads to.
        ///
        /// A service that publishes exactly that port takes precedence.
        var sites: [UInt32: PublishedSite] {
            Dictionary(requests.values.flatMap(\.sites).map { ($0.local, $0) }) {
                $0.published == $0.local ? $0 : $1
            }
        }
    }

    private let state = Mutex(State())

    func add(_ report: @escaping PublishedSites.Report) -> Int {
        state.withLock { state in
            state.last += 1
            state.requests[state.last] = Request(report: report)
            return state.last
        }
    }

    func want(_ sites: Set<PublishedSite>, by requested: Int, _ ports: OpenPorts) {
        let (known, report) = state.withLock { state in
            let new = sites.subtracting(state.requests[requested]?.sites ?? [])
            state.requests[requested]?.sites = sites
            keep(&state, ports)
            let leading = state.sites
            // Report the current status of ports that are already open, which produce no new event.
            let known = new.compactMap { site -> (PublishedSite, OpenPorts.State)? in
                guard leading[site.local] == site else {
                    let message = "port \(site.local) is used by another service"
                    return (site, .refused(message))
                }
                return state.statuses[site.local].map { (site, $0) }
            }
            return (known, state.requests[requested]?.report)
        }
        for (site, status) in known { report?(site, .init(status)) }
    }

    func remove(_ requested: Int, _ ports: OpenPorts) {
        state.withLock { state in
            state.requests[requested] = nil
            keep(&state, ports)
        }
    }

    private func keep(_ state: inout State, _ ports: OpenPorts) {
        let local = state.sites.keys
        ports.keep(Set(local.map { ListeningPort($0) }))
        state.statuses = state.statuses.filter { local.contains($0.key) }
    }

    func note(_ status: OpenPorts.State, at port: UInt32) {
        let site = state.withLock { state in
            let site = state.sites[port]
            if site != nil { state.statuses[port] = status }
            return site
        }
        if let site { report(site, .init(status)) }
    }

    func site(at port: UInt32) -> PublishedSite? { state.withLock { $0.sites[port] } }

    func report(_ site: PublishedSite, _ event: PublishedSites.Event) {
        let requests = state.withLock { $0.requests.values.filter { $0.sites.contains(site) } }
        for request in requests { request.report(site, event) }
    }
}
