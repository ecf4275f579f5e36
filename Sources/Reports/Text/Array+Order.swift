extension Array {
    /// Returns the matching elements after the others, each part in its original order.
    package func movingToEnd(where isLast: (Element) -> Bool) -> [Element] {
        filter { !isLast($0) } + filter(isLast)
    }
}
