/// Suggests the closest match for a misspelled word.
package enum NearestWord {
    /// Returns the word with the smallest edit distance, or `nil` if no word is close enough.
    package static func nearest(to word: String, among choices: [String]) -> String? {
        guard word.utf8.count <= 40 else { return nil }
        let limit = max(1, word.count / 3)
        let ranked = choices.map { (word: $0, distance: distance(word, $0)) }
        let best = ranked.min { ($0.distance, $0.word) < ($1.distance, $1.word) }
        guard let best, best.distance <= limit else { return nil }
        return best.word
    }

    /// The edit distance, counting insertions, deletions, substitutions and adjacent swaps.
    static func distance(_ one: String, _ other: String) -> Int {
        let (one, other) = (Array(one.lowercased()), Array(other.lowercased()))
        var before: [Int] = []
        var last = Array(0...other.count)
        for row in one.indices {
            var current = [row + 1]
            for column in other.indices {
                let replaced = last[column] + (one[row] == other[column] ? 0 : 1)
                var best = min(replaced, last[column + 1] + 1, current[column] + 1)
                if row > 0, column > 0, one[row] == other[column - 1], one[row - 1] == other[column]
                {
                    best = min(best, before[column - 1] + 1)
                }
                current.append(best)
            }
            before = last
            last = current
        }
        return last[other.count]
    }
}
