import Basics
import ClusterSession
import ServerAPI
import SwarmModel
import SwarmStore

// Log streaming.
extension EngineEndpoint {
    /// Returns service or task logs, which only a manager can collect.
    func managedLogs(
        _ request: APIRequest,
        _ view: EngineView,
        _ find: (EngineView) throws(EngineError) -> LogSubject
    ) throws(EngineError) -> APIResponse {
        try view.requireManager()
        try LogQuery.checkSwarms(request.target.query)
        let query = try LogQuery(request.target.query, epoch: view.epoch)
        return .stream(logs(query, of: try find(view), request, view))
    }

    func logs(
        _ query: LogQuery,
        of subject: LogSubject,
        _ request: APIRequest,
        _ view: EngineView
    ) -> APIStream {
        let framing = LogFraming(
            query: query,
            source: subject.source,
            isTerminal: subject.isTerminal,
            epoch: view.epoch
        )
        let desired = query.request(for: subject.target)
        let isFromNodes = subject.source != .container && !query.follows
        let gaps = isFromNodes ? LogGaps(of: subject.target, in: view) : nil
        let reader = FrameReader(session: session, request: desired, framing, gaps)
        return APIStream(
            // Older API versions send no content type.
            contentType: request.target.version >= APIVersion(1, 42)
                ? Self.rawType(isTerminal: subject.isTerminal) : nil,
            pieces: AsyncStream { await reader.next() }
        )
    }
}

/// The source of requested logs: a service, a task or a task's container.
struct LogSubject {
    let target: LogRequest.Target
    let source: LogSource
    let isTerminal: Bool

    init(_ service: Service) {
        target = .service(service.id)
        source = .service(service.id)
        isTerminal = service.spec.task.container.tty
    }

    init(_ task: SwarmTask) {
        target = .task(task.id)
        source = .service(task.serviceID)
        isTerminal = task.spec.value.container.tty
    }

    init(_ container: ContainerView) {
        target = .task(container.task.id)
        source = .container
        isTerminal = container.task.spec.value.container.tty
    }
}

/// Converts log lines into response chunks, reading one batch each time the client is ready for
/// more.
private actor FrameReader {
    private let session: any ClusterSession
    private let request: LogRequest
    private let framing: LogFraming
    private let gaps: LogGaps?
    private var iterator: AsyncStream<[LogLine]>.AsyncIterator?
    private var isOver = false

    init(
        session: any ClusterSession,
        request: LogRequest,
        _ framing: LogFraming,
        _ gaps: LogGaps?
    ) {
        self.session = session
        self.request = request
        self.framing = framing
        self.gaps = gaps
    }

    func next() async -> [UInt8]? {
        while !isOver {
            var lines = await current()
            let batch = await lines.next(isolation: #isolation)
            iterator = lines
            guard let batch else {
                isOver = true
                return gaps?.error.map { framing.bytes(ofError: $0) }
            }
            isOver = batch.contains { framing.query.isPast($0) }
            let bytes = framing.bytes(of: batch.filter(isHad))
            if !bytes.isEmpty { return bytes }
        }
        return nil
    }

    /// Whether a real engine would receive the line, which it would not from an unavailable node.
    private func isHad(_ line: LogLine) -> Bool {
        line.node.map { gaps?.nodes.contains($0) != true } ?? true
    }

    private func current() async -> AsyncStream<[LogLine]>.AsyncIterator {
        if let iterator { return iterator }
        return await session.logs(request).makeAsyncIterator()
    }
}
