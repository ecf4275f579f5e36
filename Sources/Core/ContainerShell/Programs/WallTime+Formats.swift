import Basics
import PureCalls

extension WallTime {
    /// Formats the date as `ls -l` does: with the time if it is within six months, otherwise with
    /// the year.
    func brief(at now: WallTime) -> String {
        let age = now.seconds - seconds
        return calendar.formatted(age < 15_768_000 && age > -3_600 ? "%b %e %H:%M" : "%b %e  %Y")
    }

    /// Formats the time as `date -u +FORMAT` does.
    func formatted(_ format: String) -> String {
        var text = ""
        var rest = format[...]
        while let character = rest.popFirst() {
            guard character == "%", let letter = rest.popFirst() else {
                text.append(character)
                continue
            }
            switch letter {
            case "N": text += "\(1_000_000_000 + fraction)".dropFirst()
            case "s": text += "\(seconds)"
            case "Z": text += "UTC"
            default: text += calendar.formatted("%\(letter)")
            }
        }
        return text
    }
}
