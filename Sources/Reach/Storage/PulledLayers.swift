import SwarmModel

/// How far an engine is with the layers of an image, by what it tells of each.
struct PulledLayers {
    /// More than an image can have, and than are needed to see that something comes.
    private static let most = 1_000

    private var layers: [String: (done: Int64, total: Int64)] = [:]
    /// Whether something was fetched that was not there.
    private(set) var isNew = false

    /// Bytes that have come, and all that are known of.
    var sum: (done: Int64, total: Int64) {
        layers.values.reduce((0, 0)) { ($0.0 + $1.done, $0.1 + $1.total) }
    }

    mutating func note(_ news: JSONValue) {
        let status = news["status"]?.text ?? ""
        if status.hasPrefix("Status: Downloaded newer image") { isNew = true }
        guard let id = news["id"]?.text else { return }
        switch status {
        case "Downloading":
            guard let done = news["progressDetail"]?["current"]?.integer,
                let total = news["progressDetail"]?["total"]?.integer,
                // A registry may say what it likes, and the sum has to be a number still.
                (1..<1 << 40).contains(total), layers[id] != nil || layers.count < Self.most
            else { return }
            layers[id] = (max(0, min(done, total)), total)
        case "Download complete", "Pull complete":
            if let layer = layers[id] { layers[id] = (layer.total, layer.total) }
        default: break
        }
    }
}
