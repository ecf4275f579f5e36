import Basics

/// Random values that depend only on the seed, an object's ID and a ``Purpose``, and never on
/// earlier random values.
///
/// A container therefore behaves the same regardless of other activity, and its log can be
/// regenerated instead of stored.
enum KeyedRandom {
    enum Purpose: UInt64 {
        case container = 1
        case create, start, probe, stop, exit, process, log, hardware
    }

    static func generator(_ seed: UInt64, _ id: UInt64, _ purpose: Purpose) -> SeededGenerator {
        var first = SeededGenerator(seed: seed ^ (purpose.rawValue &* 0xD6E8_FEB8_6659_FD93))
        return SeededGenerator(seed: first.next() ^ id)
    }

    /// Draws one duration from a range, in nanoseconds.
    static func duration(
        _ range: DurationRange,
        _ seed: UInt64,
        _ id: UInt64,
        _ purpose: Purpose
    ) -> Int64 {
        var generator = generator(seed, id, purpose)
        return range.draw(using: &generator)
    }
}
