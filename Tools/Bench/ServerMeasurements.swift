import Foundation

/// Measures skep's Engine API server, compared with a real engine if one is available.
///
/// Both have ten services with 1,000 unschedulable tasks each, so neither starts a container. One
/// client sends requests sequentially on a single connection.
extension Measurement {
    static let server: [Measurement] = [
        Measurement("api-skep", runs: 1, needsProgram: true) { subject in
            try apiFigures(try RawEngine.skep(subject))
        },
        Measurement("api-dockerd", runs: 1, lack: { RawEngine.lackForDocker }) { _ in
            try apiFigures(try RawEngine.docker())
        },
        Measurement("api-floor") { _ in try floorFigures() },
        Measurement("crowd", runs: 1, needsProgram: true, body: crowdFigures),
    ]

    private static func spec(_ name: String, replicas: Int) -> String {
        #"{"Name":"\#(name)","TaskTemplate":{"ContainerSpec":{"Image":"bench:1"},"Placement":"#
            + #"{"Constraints":["node.labels.nowhere==1"]}},"Mode":{"Replicated":{"Replicas":"#
            + "\(replicas)}}}"
    }

    private static func apiFigures(_ engine: RawEngine) throws -> [Figure] {
        let client = try engine.connect()
        let replicas = Extent.many(10_000) / 10
        for number in 0..<10 {
            try client.send(
                "POST",
                "/services/create",
                spec("many-\(number)", replicas: replicas)
            )
        }
        for _ in 0..<600 {
            if try count(of: #""ServiceID":"#, in: client.send("GET", "/tasks")) >= 10 * replicas {
                break
            }
            usleep(200_000)
        }
        let name = "api-\(engine.name)"
        return try times(name + "-services", 300, engine) { _ in
            try client.send("GET", "/services")
        }
            + times(name + "-tasks-10k", 20, engine) { _ in
                try client.send("GET", "/tasks")
            }
            + times(name + "-tasks-10k-changing", 20, engine) { round in
                // Change 100 tasks before each request.
                try client.scale("many-0", to: replicas + (round.isMultiple(of: 2) ? 0 : 100))
            } body: { _ in
                try client.send("GET", "/tasks")
            }
            + times(name + "-create", 300, engine) { number in
                try client.send("POST", "/services/create", spec("one-\(number)", replicas: 0))
            }
    }

    private static func count(of text: String, in bytes: [UInt8]) -> Int {
        String(decoding: bytes, as: UTF8.self).ranges(of: text).count
    }

    /// Returns the request rate, the latency and the engine's CPU time per request.
    ///
    /// `before` runs before each request and is not measured.
    private static func times(
        _ name: String,
        _ rounds: Int,
        _ engine: RawEngine,
        before: (Int) throws -> Void = { _ in },
        body: (Int) throws -> [UInt8]
    ) throws -> [Figure] {
        let rounds = Extent.few(rounds)
        let clock = ContinuousClock()
        _ = try body(-1)
        var each: [Double] = []
        var cpu = 0.0
        for round in 0..<rounds {
            try before(round)
            let cpuBefore = engine.cpu
            let began = clock.now
            _ = try body(round)
            each.append((clock.now - began) / .milliseconds(1))
            cpu += engine.cpu - cpuBefore
        }
        return [
            Figure(name + "-rate", Double(rounds) / each.reduce(0, +) * 1_000, "1/s"),
            Figure(name + "-p50", each.median, "ms"),
            Figure(name + "-p99", each.percentile(0.99), "ms"),
            Figure(name + "-cpu", cpu / Double(rounds) * 1_000, "ms"),
        ]
    }
}

extension RawClient {
    /// Scales a service and waits until its desired task count matches.
    fileprivate func scale(_ name: String, to replicas: Int) throws {
        while true {
            let service = try json(try send("GET", "/services/\(name)"))
            guard var spec = service["Spec"] as? [String: Any],
                let version = (service["Version"] as? [String: Any])?["Index"]
            else { throw Unmeasurable("the service has no spec") }
            spec["Mode"] = ["Replicated": ["Replicas": replicas]]
            let body = String(
                decoding: try JSONSerialization.data(withJSONObject: spec),
                as: UTF8.self
            )
            do {
                try send("POST", "/services/\(name)/update?version=\(version)", body)
                break
            } catch let error as Unmeasurable where "\(error)".contains("out of sequence") {
                continue
            }
        }
        for _ in 0..<600 {
            let list = try JSONSerialization.jsonObject(
                with: Data(try send("GET", "/services?status=true"))
            )
            let service = (list as? [[String: Any]])?.first {
                ($0["Spec"] as? [String: Any])?["Name"] as? String == name
            }
            let status = service?["ServiceStatus"] as? [String: Any]
            if status?["DesiredTasks"] as? Int == replicas { return }
            usleep(10_000)
        }
    }

    private func json(_ bytes: [UInt8]) throws -> [String: Any] {
        try JSONSerialization.jsonObject(with: Data(bytes)) as? [String: Any] ?? [:]
    }
}
