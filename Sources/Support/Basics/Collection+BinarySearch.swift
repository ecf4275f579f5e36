extension RandomAccessCollection {
    /// Returns the index of the first matching element in O(log n), or `endIndex` if none matches.
    ///
    /// All later elements must also match. The indices of a range are its values.
    @inlinable
    package func partitioningIndex(where matches: (Element) -> Bool) -> Index {
        var low = startIndex
        var high = endIndex
        while low < high {
            let middle = index(low, offsetBy: distance(from: low, to: high) / 2)
            if matches(self[middle]) { high = middle } else { low = index(after: middle) }
        }
        return low
    }
}
