import Basics

/// Random text made of the fragments that break quoting.
struct AwkwardText {
    private static let fragments = [
        "'", "\"", " ", "\\", "$(touch ran)", "`touch ran`", "$HOME", ";", "&", "|", ">ran", "*",
        "?", "~", "#", "!", "{a,b}", "(", "=", "\n", "\t", "\r", "\u{1B}[201~", "\u{301}",
        "'\u{301}", "\u{600}", "\u{202E}", "\u{A0}", "é", "한", "a", "7", "/x",
    ]

    private var random: SeededGenerator

    init(seed: UInt64) { random = SeededGenerator(seed: seed) }

    mutating func next() -> String {
        (0..<Int.random(in: 1...5, using: &random))
            .map { _ in Self.fragments.randomElement(using: &random) ?? "" }.joined()
    }
}
