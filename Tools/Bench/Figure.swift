/// One result of a benchmark: a name, a value and a unit.
struct Figure: Sendable {
    var name: String
    var value: Double
    var unit: String

    init(_ name: String, _ value: Double, _ unit: String) {
        self.name = name
        self.value = value
        self.unit = unit
    }

    /// Parses `name value unit`.
    init?(line: some StringProtocol) {
        let fields = line.split(separator: " ")
        guard fields.count == 3, let value = Double(fields[1]) else { return nil }
        self.init(String(fields[0]), value, String(fields[2]))
    }

    /// The figure as `name value unit`, with about four significant digits.
    var line: String { "\(name) \(Self.short(value)) \(unit)" }

    private static func short(_ value: Double) -> String {
        if value == 0 { return "0" }
        var scale = 1.0
        var digits = 0
        while abs(value) * scale < 1_000, digits < 6 {
            scale *= 10
            digits += 1
        }
        let rounded = (value * scale).rounded() / scale
        if digits == 0 || rounded == rounded.rounded() { return String(Int(rounded)) }
        return String(rounded)
    }
}

extension Sequence<Double> {
    /// The middle value, or the mean of the two middle values if the count is even.
    ///
    /// An empty sequence gives NaN, which is rejected as a figure.
    var median: Double {
        let sorted = self.sorted()
        guard !sorted.isEmpty else { return .nan }
        let middle = sorted.count / 2
        if sorted.count.isMultiple(of: 2) { return (sorted[middle - 1] + sorted[middle]) / 2 }
        return sorted[middle]
    }

    /// Returns the smallest value that is at least as large as the given fraction of the values.
    func percentile(_ share: Double) -> Double {
        let sorted = self.sorted()
        guard !sorted.isEmpty else { return .nan }
        let index = Int((Double(sorted.count) * share).rounded(.up)) - 1
        return sorted[Swift.min(Swift.max(0, index), sorted.count - 1)]
    }
}
