/// The standard Korean keyboard layout (Dubeolsik), for keys that are pressed in Hangul mode.
///
/// - Source: KS X 5002, and The Unicode Standard, 3.12 Conjoining Jamo Behavior.
enum HangulLayout {
    private static let letters: ClosedRange<UInt32> = 0x3131...0x3163
    private static let syllables: ClosedRange<UInt32> = 0xAC00...0xD7A3
    /// The keys of the consonants from ㄱ to ㅎ.
    private static let consonants =
        "r R rt s sw sg e E f fr fa fq ft fx fv fg a q Q qt t T d w W c z x v g".split(
            separator: " "
        )
    /// The keys of the vowels from ㅏ to ㅣ.
    private static let vowels = "k o i O j p u P h hk ho hl y n nj np nl b m ml l".split(
        separator: " "
    )
    private static let initials = consonants.filter { $0.count == 1 }
    private static let finals = [""] + consonants.filter { !["E", "Q", "W"].contains($0) }

    static func isHangul(_ character: Character) -> Bool { keys(of: character) != nil }

    /// Returns the text that the same keys type in English mode.
    static func latin(_ text: String) -> String { text.map { keys(of: $0) ?? String($0) }.joined() }

    /// Returns the keys of a letter, or of a syllable that the input method has composed.
    static func keys(of character: Character) -> String? {
        guard let value = character.unicodeScalars.first?.value else { return nil }
        if letters.contains(value) {
            return String((consonants + vowels)[Int(value - letters.lowerBound)])
        }
        guard syllables.contains(value) else { return nil }
        let (start, final) = Int(value - syllables.lowerBound).quotientAndRemainder(
            dividingBy: finals.count
        )
        let (initial, vowel) = start.quotientAndRemainder(dividingBy: vowels.count)
        return [initials[initial], vowels[vowel], finals[final]].joined()
    }
}
