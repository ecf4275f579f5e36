/// A queue of bounded length that drops its oldest elements and counts them.
@usableFromInline
package struct RingBuffer<Element: Sendable>: Sendable {
    @usableFromInline var storage: [Element] = []
    @usableFromInline var head = 0
    /// The maximum number of elements, at least 1.
    package let capacity: Int
    /// The total number of elements dropped.
    package private(set) var dropped = 0

    package init(capacity: Int) { self.capacity = max(1, capacity) }

    @inlinable package var count: Int { storage.count }

    /// The element at a position, oldest first; the position must be in `0..<count`.
    @inlinable package subscript(position: Int) -> Element {
        let index = head + position
        return storage[index < storage.count ? index : index - storage.count]
    }

    /// Adds an element, dropping the oldest one when the buffer is full.
    ///
    /// O(1).
    package mutating func append(_ element: Element) {
        if storage.count < capacity {
            storage.append(element)
            return
        }
        storage[head] = element
        head = head + 1 == capacity ? 0 : head + 1
        dropped += 1
    }
}
