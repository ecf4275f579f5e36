import Basics
package import ClusterSession
import EngineClient
package import NodeCalls
package import Operations
package import SwarmModel
import Synchronization

/// Sends requests at a fixed rate, and logs their results next to the cluster's task events.
package final class Prober: Sendable {
    private enum Target {
        case url(HTTPProbe)
        case simulated(PublishedPages, port: UInt32)
    }

    private struct Result {
        let sent: ContinuousClock.Instant
        let latency: Duration
        let isKeptAlive: Bool
        let failure: ProbeSample.Failure?
        let reason: String?
    }

    private static let reportInterval = Duration.milliseconds(250)

    private let call: ProbeCall
    private let target: Target
    private let session: any ClusterSession
    /// The results that have not been logged yet.
    private let results = Mutex<[Result]>([])
    private let state: Mutex<ProbeLog>

    /// - Throws: An error if the URL is invalid.
    package init(_ call: ProbeCall, in session: any ClusterSession) throws(EngineError) {
        self.call = call
        self.session = session
        switch call.address {
        case .simulatedPort(let port):
            target = .simulated(PublishedPages(session: session), port: port)
            state = Mutex(ProbeLog(port: Int(port)))
        case .url(let url):
            let endpoint: HTTPEndpoint
            do { endpoint = try HTTPEndpoint(url, for: "probe") } catch {
                throw EngineError(status: 400, message: error.description)
            }
            target = .url(HTTPProbe(endpoint))
            state = Mutex(ProbeLog(port: endpoint.port))
        }
    }

    package var log: ProbeLog { state.withLock { $0 } }

    /// Probes until the task is canceled.
    ///
    /// Requests alternate between new and kept-alive connections. A slow response does not delay
    /// the next request, so an outage cannot reduce the number of failures.
    package func run(report: @escaping @Sendable (ProbeLog) -> Void = { _ in }) async {
        await withDiscardingTaskGroup { group in
            group.addTask {
                repeat {
                    await self.flush()
                    report(self.log)
                } while (try? await Task.sleep(for: Self.reportInterval)) != nil
            }
            var next = ContinuousClock.now
            var keepsAlive = false
            while (try? await Task.sleep(until: next)) != nil {
                group.addTask { [keepsAlive] in await self.request(keepsAlive: keepsAlive) }
                keepsAlive.toggle()
                // Do not catch up in a rush after this process was suspended.
                next = max(next + .seconds(1) / call.rate, .now)
            }
        }
        await flush()
        if case .url(let probe) = target { await probe.close() }
    }

    private func request(keepsAlive: Bool) async {
        let sent = ContinuousClock.now
        var failure: ProbeSample.Failure?
        var reason: String?
        var isKeptAlive = false
        switch target {
        case .url(let probe):
            isKeptAlive = keepsAlive
            switch await probe.get(keepsAlive: keepsAlive) {
            case .status(let status): failure = status < 400 ? nil : .status(status)
            case .unreachable(let text):
                failure = .refused
                reason = text
            case .broken(let text):
                failure = .reset
                reason = text
            case .timeout: failure = .timeout
            }
        case .simulated(let pages, let port):
            guard await !session.snapshot().clock.isPaused else { return }
            let (page, problem) = await pages.response("/", at: port)
            if !problem.isEmpty {
                failure = page.status == 504 ? .timeout : .refused
            } else if page.status >= 500 {
                failure = .status(page.status)
            }
        }
        // A request that the end of the probe interrupts was not lost.
        guard !Task.isCancelled else { return }
        let result = Result(
            sent: sent,
            latency: .now - sent,
            isKeptAlive: isKeptAlive,
            failure: failure,
            reason: reason
        )
        results.withLock { $0.append(result) }
    }

    /// Converts the results to cluster time, which task events use.
    private func flush() async {
        let snapshot = await session.snapshot()
        let now = ContinuousClock.now
        let samples = results.withLock { exchange(&$0, with: []) }.map { result in
            let end = snapshot.now - (now - result.sent - result.latency) * snapshot.clock.speed
            return ProbeSample(
                sent: end - result.latency,
                latency: result.latency,
                isKeptAlive: result.isKeptAlive,
                failure: result.failure,
                reason: result.reason
            )
        }
        state.withLock { $0.record(samples, in: snapshot.store, now: snapshot.now) }
    }
}
