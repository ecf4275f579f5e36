import Basics
import Cells
import Reports

// Shortens text so that the part that identifies it stays.
extension SafeText {
    /// Truncates the start of the text, because the end distinguishes `node11` from `node12` and
    /// `web:1` from `web:2`.
    func truncatedFront(toWidth width: Int) -> SafeText {
        guard self.width > width, width > 0 else { return self }
        var rest = isASCII ? dropFirst(self.width - width + 1) : self
        while rest.width > width - 1, !rest.isEmpty { rest = rest.dropFirst(1) }
        return "…" + rest
    }

    /// Drops the registry and the path first, and keeps the tag.
    func shortenedImage(toWidth width: Int) -> SafeText {
        var rest = self
        while rest.width > width, let slash = rest.string.firstIndex(of: "/") {
            rest = String(rest.string[slash...].dropFirst()).safe
        }
        // A name without a tag means `latest`, so that tag must not crowd out the name.
        if rest.width > width, width < 16, rest.string.hasSuffix(":latest") {
            return String(rest.string.dropLast(":latest".count)).safe.truncated(toWidth: width)
        }
        return rest.truncated(toWidth: width, before: rest.string.lastIndex(of: ":"))
            ?? rest.truncatedFront(toWidth: width)
    }

    /// Shortens the stack prefix first, and keeps the slot number.
    func shortenedName(toWidth width: Int) -> SafeText {
        guard self.width > width else { return self }
        // A line of task history starts with an underscore of its own.
        let prefixEnd = string.drop { !$0.isLetter && !$0.isNumber }.firstIndex(of: "_")
        let slot = string.last?.isNumber == true ? string.lastIndex(of: ".") : nil
        return truncated(toWidth: width, before: prefixEnd) ?? truncated(
            toWidth: width,
            before: slot
        ) ?? self
    }

    /// Keeps the exit code, which is at the end of Swarm's message.
    func shortenedError(toWidth width: Int) -> SafeText {
        self.width > width ? String(string.trimmingPrefix("task: non-zero ")).safe : self
    }

    /// Cuts only the text before an index, or returns `nil` if that is not enough.
    private func truncated(toWidth width: Int, before index: String.Index?) -> SafeText? {
        guard let index, case let end = String(string[index...]).safe, end.width < width else {
            return nil
        }
        return String(string[..<index]).safe.truncated(toWidth: width - end.width) + end
    }
}
