import Basics
import EngineClient
import NIOCore
import SwarmModel

/// A port of a simulated container: it answers requests as `curl` in the container gets them.
struct SimulatedPort {
    let engine: EngineConnection
    let container: String
    /// `web.2`, which the page names.
    let replica: String
    let port: Int

    /// Answers one request.
    ///
    /// - Returns: what went wrong.
    func answer(_ client: ByteChannel, _ input: ByteStream) async throws -> String {
        guard let head = try await SimulatedRequest.head(input) else { return "" }
        guard let request = SimulatedRequest(head: head) else {
            return "simulated containers answer HTTP alone"
        }
        let address = "http://127.0.0.1:\(port)\(request.path)"
        let printed = try await engine.output(of: ["curl", "-s", "-i", address], in: container)
        let page = page(printed)
        try await client.send(page.bytes(isHead: request.isHead))
        await client.endSending()
        return printed.hasPrefix("HTTP/") ? "" : "nothing listens on port \(port) there"
    }

    /// What `curl -i` printed, as a whole answer.
    private func page(_ printed: String) -> SimulatedPage {
        let parts = printed.split(separator: "\n\n", maxSplits: 1).map(String.init)
        guard printed.hasPrefix("HTTP/"), let head = parts.first else {
            return SimulatedPage(
                status: 502,
                body: "(simulated) nothing listens there\n",
                by: replica
            )
        }
        return SimulatedPage(
            head: head.split(separator: "\n").map(String.init),
            body: parts.count > 1 ? parts[1] : "",
            by: replica
        )
    }
}
