import ArgumentParser
import Basics

/// A duration argument, such as `90s`, `5m` or `90` (seconds).
package struct TimeLimit: ExpressibleByArgument, CustomStringConvertible {
    package let duration: Duration

    package init?(argument: String) {
        let text = Int(argument) == nil ? argument : argument + "s"
        guard let duration = GoDuration.parse(text), duration > .zero else { return nil }
        self.duration = duration
    }

    package var description: String { GoDuration.format(duration) }
}
