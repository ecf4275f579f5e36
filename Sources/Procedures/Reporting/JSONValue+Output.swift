import Basics
package import SwarmModel

extension JSONValue {
    package static func strings(_ values: [String]) -> JSONValue {
        .array(values.map { .string($0) })
    }

    /// The one shape of a refusal in JSON output.
    package static func refusal(_ reasons: [String]) -> JSONValue {
        reasons.isEmpty ? .null : .string(reasons.joined(separator: "; "))
    }

    package static func seconds(_ duration: Duration) -> JSONValue {
        let tenths = duration.nanoseconds / 100_000_000
        return .number(tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10).\(abs(tenths % 10))")
    }
}
