import Basics
import SwarmModel

/// Expands the `{{…}}` placeholders in an HTTP body that a simulated image serves.
///
/// Simulated log lines support more placeholders; see `LogTemplate`. A body is expanded for each
/// request.
enum PageText {
    static func filled(_ body: String, _ task: SwarmTask) -> String {
        var text = ""
        var rest = body[...]
        while let open = rest.firstRange(of: "{{"),
            let close = rest[open.upperBound...].firstRange(of: "}}")
        {
            let inside = String(rest[open.upperBound..<close.lowerBound])
            text += rest[..<open.lowerBound]
            text += value(of: inside, task) ?? "{{\(inside)}}"
            rest = rest[close.upperBound...]
        }
        return text + rest
    }

    private static func value(of field: String, _ task: SwarmTask) -> String? {
        let fields = field.split(separator: " ").map(String.init)
        switch fields.first {
        case "container": return task.status.container?.id.short
        case "image": return task.image
        case "tag": return ImageReference(task.image)?.tag ?? "latest"
        case ".Task.Slot": return "\(task.slot)"
        case ".Service.Name": return task.serviceName
        case "number":
            let ends = fields.last?.split(separator: "-").compactMap { Int($0) } ?? []
            guard ends.count == 2, ends[0] <= ends[1] else { return nil }
            return "\(Int.random(in: ends[0]...ends[1]))"
        default: return nil
        }
    }
}
