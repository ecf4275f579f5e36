/// The timestamp at the start of a plain log line, with the process ID or address next to it.
package struct LogTimestamp {
    private static let searchedBytes = 96

    /// The UTF-8 offsets, which do not include a level that precedes the timestamp.
    package let range: Range<Int>
    let secondOfDay: Int

    package init?(_ text: String) {
        let words = text.leadingBytes(Self.searchedBytes).split(separator: UInt8(ascii: " "))
        let names = words.map { String(decoding: $0, as: UTF8.self) }
        let first = LogLevel(name: names.first?.filter(\.isLetter) ?? "") == nil ? 0 : 1
        guard let clock = words.firstIndex(where: { Self.second(in: $0) != nil }), clock >= first,
            let second = Self.second(in: words[clock]), names[first...clock].allSatisfy(Self.isDate)
        else { return nil }
        let rest = names.indices[(clock + 1)...].dropLast().prefix { index in
            let word = names[index]
            let isMarked = word.contains { "]#+".contains($0) } || names[index + 1].hasPrefix("[")
            return word == "UTC" || word == "GMT" || isMarked && !word.contains(where: \.isLetter)
        }
        guard rest.endIndex < words.count else { return nil }
        range = words[first].startIndex..<words[rest.endIndex].startIndex
        secondOfDay = second
    }

    /// Returns the line with a replacement for its timestamp.
    package func replaced(in text: String, by replacement: String) -> String {
        String(decoding: text.utf8.prefix(range.lowerBound), as: UTF8.self) + replacement
            + String(decoding: text.utf8.dropFirst(range.upperBound), as: UTF8.self)
    }

    /// Whether a word has no letters other than those of a month or a weekday.
    private static func isDate(_ word: String) -> Bool {
        let letters = word.filter(\.isLetter)
        return letters.count <= 3 && letters.first?.isLowercase != true
    }

    /// Reads `10:00` or `10:00:59`.
    static func second(in word: ArraySlice<UInt8>) -> Int? {
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        let numbers = word.split { !digits.contains($0) }
        for start in numbers.indices {
            let parts = numbers[start...].prefix(3).prefix {
                $0.count == 2
                    && ($0.startIndex == numbers[start].startIndex
                        || word[$0.startIndex - 1] == UInt8(ascii: ":"))
            }
            let values = parts.compactMap { Int(String(decoding: $0, as: UTF8.self)) }
            if values.count > 1 { return zip(values, [3_600, 60, 1]).map(*).reduce(0, +) }
        }
        return nil
    }
}
