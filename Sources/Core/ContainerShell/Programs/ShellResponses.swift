import Basics
package import SwarmModel

/// Formats the cluster's responses as the output of `nslookup`, `wget` and `curl`.
package enum ShellResponses {
    /// Formats a lookup as BusyBox does, with Docker's embedded DNS server as the resolver.
    package static func lookUp(_ name: String, _ answer: NameAnswer) -> ShellOutput {
        let server = "Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n"
        if answer.records.isEmpty, let address = SimulatedInternet.address(of: name) {
            return .out(server + "Non-authoritative answer:\nName:\t\(name)\nAddress: \(address)\n")
        }
        guard !answer.records.isEmpty else {
            var output = ShellOutput.out(server)
            output.error = Array("** server can't find \(name): NXDOMAIN\n".utf8)
            if !answer.note.isEmpty { output.error += Array("(\(answer.note))\n".utf8) }
            output.code = 1
            return output
        }
        let lines = answer.records.map { record in
            answer.kind == .reverse
                ? "\(name)\tname = \(record.name)\n"
                : "Name:\t\(name)\nAddress: \(record.address)\n"
        }
        return .out(server + "Non-authoritative answer:\n" + lines.joined())
    }

    /// Returns the address that a name resolves to, or the reason why it does not resolve.
    package static func address(_ name: String, _ answer: NameAnswer) -> ShellOutput {
        if let address = answer.records.first?.address ?? SimulatedInternet.address(of: name) {
            return .out(address + "\n")
        }
        return .error(answer.note, code: 1)
    }

    /// Formats the result of an HTTP request.
    ///
    /// - Parameters:
    ///   - fetch: the request.
    ///   - report: the request's route and response status.
    ///   - body: the container's response body for the path, or `nil` if its image defines none.
    /// - Returns: the program's output.
    package static func fetch(
        _ fetch: ShellFetch,
        _ report: RequestReport,
        body: String?
    ) -> ShellOutput {
        if let failure = report.failure { return failed(fetch, failure) }
        guard let trace = report.traces.first else {
            return failed(fetch, .refused("no response"))
        }
        if trace.status >= 400, fetch.failsOnStatus {
            return fetch.tool == "wget"
                ? .error("wget: server returned error: HTTP/1.1 \(trace.status)\n", code: 1)
                : .error(
                    "curl: (22) The requested URL returned error: \(trace.status)\n",
                    code: 22
                )
        }
        let head = "HTTP/1.1 \(trace.status)\nX-Simulated-By: skep\nX-Task: \(trace.task)\n\n"
        let text = body ?? "(simulated) \(trace.status) from \(trace.address)"
        return .out((fetch.showsHead ? head : "") + text + "\n")
    }

    private static func failed(_ fetch: ShellFetch, _ failure: RequestFailure) -> ShellOutput {
        let location = "\(fetch.host)" + (fetch.port.map { ":\($0)" } ?? "")
        let note = failure.reason.isEmpty ? "" : " (\(failure.reason))"
        if fetch.tool == "wget" {
            if case .unknownName = failure {
                return .error("wget: bad address '\(fetch.host)'\(note)\n", code: 1)
            }
            return .error(
                "wget: can't connect to remote host (\(location)): \(failure.message)\(note)\n",
                code: 1
            )
        }
        switch failure {
        case .unknownName:
            return .error("curl: (6) Could not resolve host: \(fetch.host)\(note)\n", code: 6)
        default:
            return .error(
                "curl: (7) Failed to connect to \(location): \(failure.message)\(note)\n",
                code: 7
            )
        }
    }
}
