import Basics

/// A random generator with helpers for building scenarios.
struct RandomChoices {
    private var random: SeededGenerator

    init(seed: UInt64) { random = SeededGenerator(seed: seed) }

    mutating func number(_ range: ClosedRange<Int>) -> Int {
        range.lowerBound + Int(random.next() % UInt64(range.count))
    }

    /// Returns `true` with a probability of 1 in `count`.
    mutating func oneIn(_ count: Int) -> Bool { random.next() % UInt64(count) == 0 }

    mutating func element<Element>(_ list: [Element]) -> Element? {
        list.isEmpty ? nil : list[number(0...list.count - 1)]
    }

    /// Picks one of the choices at random.
    ///
    /// The weights are small integers.
    mutating func choice<Choice>(_ choices: [(Int, Choice)]) -> Choice {
        var rest = number(0...choices.reduce(0) { $0 + $1.0 } - 1)
        for (weight, choice) in choices {
            if rest < weight { return choice }
            rest -= weight
        }
        return choices[0].1
    }
}
