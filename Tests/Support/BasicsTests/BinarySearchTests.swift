import Basics
import Testing

struct BinarySearchTests {
    @Test(arguments: [-13, -4, 0, Int.min, Int.max - 13])
    func `finds every boundary in a range`(start: Int) {
        for end in start...start + 13 {
            let found = (start...end).map { first in (start..<end).partitioningIndex { $0 >= first }
            }
            #expect(found == Array(start...end))
        }
    }

    @Test func `returns the index of the first match in a slice`() {
        let slice = [9, 1, 3, 3, 5].dropFirst()
        #expect(slice.partitioningIndex { $0 >= 3 } == 2)
        #expect(slice.partitioningIndex { $0 >= 6 } == 5)
    }
}
