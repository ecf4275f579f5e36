package import PureCalls

/// Wall-clock time in nanoseconds since 1970-01-01T00:00:00Z, valid from 1678 to 2261.
package struct WallTime: Hashable, Comparable, Codable, Sendable {
    package let nanoseconds: Int64

    package init(nanoseconds: Int64) { self.nanoseconds = nanoseconds }

    /// The whole seconds since 1970, rounded down.
    package var seconds: Int { Int(nanoseconds / 1_000_000_000) - (remainder < 0 ? 1 : 0) }
    /// The nanoseconds since the last whole second.
    package var fraction: Int { remainder < 0 ? remainder + 1_000_000_000 : remainder }
    package var calendar: CalendarTime { CalendarTime(seconds: seconds) }

    private var remainder: Int { Int(nanoseconds % 1_000_000_000) }

    package static func < (lhs: Self, rhs: Self) -> Bool { lhs.nanoseconds < rhs.nanoseconds }

    package static func + (lhs: Self, rhs: Duration) -> Self {
        WallTime(nanoseconds: lhs.nanoseconds &+ rhs.nanoseconds)
    }

    package static func - (lhs: Self, rhs: Self) -> Duration {
        .nanoseconds(lhs.nanoseconds &- rhs.nanoseconds)
    }
}

// MARK: - RFC 3339

extension WallTime {
    /// The Engine API's value for an unset time.
    package static let zeroText = "0001-01-01T00:00:00Z"

    /// The time in UTC without trailing zeros, as Go formats it: `2026-11-23T04:10:33.582339352Z`.
    package var rfc3339: String {
        let date = calendar
        // Writes directly into the string's buffer, because a task list has three timestamps per
        // task.
        return String(unsafeUninitializedCapacity: 32) { buffer in
            var digits = Digits(buffer: buffer)
            digits.put(date.year, 4)
            digits.put(date.month, 2, after: "-")
            digits.put(date.day, 2, after: "-")
            digits.put(date.hour, 2, after: "T")
            digits.put(date.minute, 2, after: ":")
            digits.put(date.second, 2, after: ":")
            if fraction > 0 {
                digits.put(fraction, 9, after: ".")
                digits.dropZeros()
            }
            digits.put("Z")
            return digits.count
        }
    }

    /// Parses an RFC 3339 time with any offset.
    ///
    /// The fraction is truncated to nine digits.
    ///
    /// Returns `nil` for malformed text, invalid dates and years that are out of range.
    package init?(rfc3339 text: String) {
        var reader = TimeReader(text)
        guard let day = reader.date(), reader.takes("T", "t", " "), let time = reader.time(),
            let fraction = reader.fraction(), let offset = reader.offset(), reader.isAtEnd
        else { return nil }
        let seconds = day + time - offset
        let (scaled, isTooFar) = seconds.multipliedReportingOverflow(by: 1_000_000_000)
        let (sum, carries) = scaled.addingReportingOverflow(fraction)
        guard !isTooFar, !carries else { return nil }
        nanoseconds = sum
    }
}

/// Parses the fields of an RFC 3339 time from left to right.
///
/// `strptime` has no fractions, and `Date` cannot hold nanoseconds.
private struct TimeReader {
    private var rest: Substring.UTF8View

    init(_ text: String) { rest = Substring(text).utf8 }

    var isAtEnd: Bool { rest.isEmpty }

    /// Consumes the next character if it is in `characters`.
    mutating func takes(_ characters: Unicode.Scalar...) -> Bool {
        guard let first = rest.first, characters.contains(where: { $0.value == first })
        else { return false }
        rest.removeFirst()
        return true
    }

    /// Consumes exactly `count` digits.
    private mutating func number(_ count: Int) -> Int64? {
        var value: Int64 = 0
        for _ in 0..<count {
            guard let digit = digit() else { return nil }
            value = value * 10 + digit
        }
        return value
    }

    private mutating func digit() -> Int64? {
        guard let byte = rest.first, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
        else { return nil }
        rest.removeFirst()
        return Int64(byte - UInt8(ascii: "0"))
    }

    /// Seconds from 1970 to the start of the day.
    mutating func date() -> Int64? {
        guard let year = number(4), takes("-"), let month = number(2), takes("-"),
            let day = number(2)
        else { return nil }
        return CalendarTime.seconds(year: Int(year), month: Int(month), day: Int(day)).map {
            Int64($0)
        }
    }

    /// Seconds since midnight.
    mutating func time() -> Int64? {
        guard let hour = number(2), takes(":"), let minute = number(2), takes(":"),
            let second = number(2), hour < 24, minute < 60, second <= 60
        else { return nil }
        return hour * 3_600 + minute * 60 + second
    }

    /// Nanoseconds; zero when there is no fraction.
    mutating func fraction() -> Int64? {
        guard takes(".", ",") else { return 0 }
        guard var value = digit() else { return nil }
        var count = 1
        while let digit = digit() {
            if count < 9 { value = value * 10 + digit }
            count += 1
        }
        while count < 9 {
            value *= 10
            count += 1
        }
        return value
    }

    /// Seconds east of UTC.
    mutating func offset() -> Int64? {
        if takes("Z", "z") { return 0 }
        let sign: Int64 = takes("+") ? 1 : -1
        guard sign == 1 || takes("-"), let hours = number(2), takes(":"), let minutes = number(2),
            hours < 24, minutes < 60
        else { return nil }
        return sign * (hours * 3_600 + minutes * 60)
    }
}

/// Appends zero-padded numbers to a buffer.
private struct Digits {
    let buffer: UnsafeMutableBufferPointer<UInt8>
    private(set) var count = 0

    init(buffer: UnsafeMutableBufferPointer<UInt8>) { self.buffer = buffer }

    mutating func put(_ character: Unicode.Scalar) {
        buffer[count] = UInt8(ascii: character)
        count += 1
    }

    mutating func put(_ number: Int, _ width: Int, after mark: Unicode.Scalar) {
        put(mark)
        put(number, width)
    }

    mutating func put(_ number: Int, _ width: Int) {
        var rest = number
        for offset in (0..<width).reversed() {
            buffer[count + offset] = UInt8(ascii: "0") + UInt8(rest % 10)
            rest /= 10
        }
        count += width
    }

    mutating func dropZeros() {
        while buffer[count - 1] == UInt8(ascii: "0") { count -= 1 }
    }
}
