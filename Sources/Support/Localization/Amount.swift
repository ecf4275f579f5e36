/// Formats sizes, counts and lists for display.
package enum Amount {
    /// `512B`, `1.5K`, `8.0G`.
    package static func bytes(_ count: Int64) -> String {
        let units = ["K", "M", "G", "T", "P"]
        guard count >= 1_024 else { return "\(count)B" }
        var value = Double(count) / 1_024
        var unit = 0
        while value >= 1_024, unit < units.count - 1 {
            value /= 1_024
            unit += 1
        }
        let tenths = Int((value * 10).rounded())
        return tenths >= 100
            ? "\(tenths / 10)\(units[unit])" : "\(tenths / 10).\(tenths % 10)\(units[unit])"
    }

    /// Formats nano-CPUs as cores, such as `0.5` or `4`.
    package static func cores(_ nanoCPUs: Int64) -> String {
        let hundredths = nanoCPUs / 10_000_000
        if hundredths % 100 == 0 { return "\(hundredths / 100)" }
        if hundredths % 10 == 0 { return "\(hundredths / 100).\(hundredths / 10 % 10)" }
        return "\(hundredths / 100).\(hundredths / 10 % 10)\(hundredths % 10)"
    }

    /// Formats a count, such as `1 task` or `3 tasks`.
    package static func count(_ number: Int, _ noun: String, _ plural: String? = nil) -> String {
        localized(LocalizedText(counting: number, noun, plural ?? noun + "s"))
    }

    /// Formats a list as `a, b and c`.
    ///
    /// Names beyond `limit` are replaced by their count.
    package static func list(_ names: [String], limit: Int = 6) -> String {
        if names.count > limit {
            let head = names.prefix(limit).joined(separator: ", ")
            return localized("\(head) and \(names.count - limit) more")
        }
        guard let last = names.last, names.count > 1 else { return names.first ?? "" }
        return localized("\(names.dropLast().joined(separator: ", ")) and \(last)")
    }
}
