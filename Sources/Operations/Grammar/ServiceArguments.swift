package import ArgumentParser
package import Operations
import SwarmModel

package struct ScaleArguments: SharedArguments {
    @Argument(
        help: ArgumentHelp(
            "Service names and their desired replica counts.",
            valueName: "service=replicas"
        ),
        completion: .services,
        transform: { try Assignment($0, "SERVICE=REPLICAS, such as web=3") { UInt64($0) } }
    )
    package var counts: [Assignment<UInt64>]

    package init() {}
}

package struct SetImageArguments: SharedArguments {
    @Argument(
        help: ArgumentHelp("Service names and their new images.", valueName: "service=image"),
        completion: .services,
        transform: {
            try Assignment($0, "SERVICE=IMAGE, such as web=nginx:1.27") {
                ImageReference($0) == nil ? nil : $0
            }
        }
    )
    package var images: [Assignment<String>]

    @OptionGroup package var canary: CanaryOptions

    package init() {}
}

/// An argument of the form `SERVICE=VALUE`.
package struct Assignment<Value: Hashable & Sendable>: Hashable, Sendable {
    package let service: String
    package let value: Value

    package init(_ value: Value, to service: String) {
        self.service = service
        self.value = value
    }

    fileprivate init(_ word: String, _ form: String, read: (String) -> Value?) throws {
        let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
        guard parts.count == 2, let value = read(parts[1]) else {
            throw ValidationError("expected \(form)")
        }
        service = parts[0]
        self.value = value
    }
}

extension KeyEdit {
    @Sendable package static func parse(_ word: String) throws -> KeyEdit {
        guard let edit = KeyEdit(word) else {
            throw ValidationError("expected KEY=VALUE or KEY-, and got \(word)")
        }
        return edit
    }
}
