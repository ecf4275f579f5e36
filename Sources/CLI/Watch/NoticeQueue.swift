import Basics

/// A queue that keeps each notification until every receiver (the webhook and the command) has
/// accepted it.
struct NoticeQueue: Hashable, Codable, Sendable {
    /// A notice and the receivers that have not accepted it yet.
    struct Letter: Hashable, Codable, Sendable {
        let number: Int
        let notice: HealthNotice
        package fileprivate(set) var receivers: [String]
        fileprivate var attempts = 0
        fileprivate var notBefore: WallTime
    }

    private static let limit = 100
    private static let shortestRest = Duration.seconds(5)
    private static let longestRest = Duration.seconds(300)
    /// The number of retries for which a notice blocks the later ones.
    private static let orderedRetries = 3

    private var letters: [Letter] = []
    private var next = 1
    /// The number of undelivered notices that were dropped because the queue was full.
    private(set) var dropped = 0

    init() {}

    var isEmpty: Bool { letters.isEmpty }

    mutating func add(_ notice: HealthNotice, to receivers: [String]) {
        guard !receivers.isEmpty else { return }
        letters.append(
            Letter(number: next, notice: notice, receivers: receivers, notBefore: notice.time)
        )
        next += 1
        let surplus = letters.count - Self.limit
        guard surplus > 0 else { return }
        letters.removeFirst(surplus)
        dropped += surplus
    }

    /// Returns the oldest notice that is due, addressed to the receivers that have accepted all
    /// earlier notices.
    ///
    /// Each receiver gets notices in order, and no receiver blocks another.
    func due(at now: WallTime) -> Letter? {
        var waiting: Set<String> = []
        for var letter in letters {
            let all = letter.receivers
            letter.receivers.removeAll { waiting.contains($0) }
            if !letter.receivers.isEmpty, letter.notBefore <= now { return letter }
            waiting.formUnion(all)
        }
        return nil
    }

    /// Returns a later notice to try, if a receiver keeps failing on this one.
    ///
    /// Each retry picks another notice, because the receiver may reject several.
    func successor(of letter: Letter, for receiver: String) -> Letter? {
        let later = letters.filter { $0.number > letter.number && $0.receivers.contains(receiver) }
        guard letter.attempts >= Self.orderedRetries, !later.isEmpty else { return nil }
        var successor = later[(letter.attempts - Self.orderedRetries) % later.count]
        successor.receivers = [receiver]
        return successor
    }

    /// Records which receivers are finished with a notice.
    ///
    /// The others are retried with exponential backoff.
    mutating func record(_ letter: Letter, taken: [String], at now: WallTime) {
        guard let index = letters.firstIndex(where: { $0.number == letter.number }) else { return }
        letters[index].receivers.removeAll { taken.contains($0) }
        if letters[index].receivers.isEmpty { letters.remove(at: index) }
        if letter.receivers.allSatisfy({ taken.contains($0) }) { return }
        let factor = 1 << min(letters[index].attempts, 10)
        letters[index].attempts += 1
        letters[index].notBefore = now + min(Self.shortestRest * factor, Self.longestRest)
    }

    /// Removes receivers that are no longer configured.
    mutating func keep(_ receivers: [String]) {
        for index in letters.indices {
            letters[index].receivers.removeAll { !receivers.contains($0) }
        }
        letters.removeAll { $0.receivers.isEmpty }
    }
}
