import Foundation
import Synchronization

extension Collection where Element: Sendable {
    /// Transforms the elements on a number of threads, for work that blocks.
    func map<Result: Sendable>(
        threads: Int,
        _ transform: @escaping @Sendable (Element) -> Result
    ) -> [Result] {
        let results = Mutex([Int: Result]())
        let remaining = Mutex(Array(enumerated().reversed()))
        let group = DispatchGroup()
        for _ in 0..<threads {
            DispatchQueue(label: "scenario").async(group: group) {
                while let (index, element) = remaining.withLock({ $0.popLast() }) {
                    let result = transform(element)
                    results.withLock { $0[index] = result }
                }
            }
        }
        group.wait()
        return results.withLock { $0.sorted { $0.key < $1.key }.map(\.value) }
    }
}
