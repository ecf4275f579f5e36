import Glibc

/// A date and a time of day in UTC.
package struct CalendarTime {
    private var fields = tm()

    /// Creates the time that is `seconds` after the start of 1970.
    package init(seconds: Int) {
        var seconds = seconds
        gmtime_r(&seconds, &fields)
    }

    package var year: Int { Int(fields.tm_year) + 1900 }
    package var month: Int { Int(fields.tm_mon) + 1 }
    package var day: Int { Int(fields.tm_mday) }
    package var hour: Int { Int(fields.tm_hour) }
    package var minute: Int { Int(fields.tm_min) }
    package var second: Int { Int(fields.tm_sec) }

    /// Returns the seconds from 1970 to the start of a day, or `nil` if the day does not exist.
    package static func seconds(year: Int, month: Int, day: Int) -> Int? {
        var fields = tm()
        fields.tm_year = Int32(year - 1900)
        fields.tm_mon = Int32(month - 1)
        fields.tm_mday = Int32(day)
        let seconds = timegm(&fields)
        // `timegm` turns February 30 into a day in March.
        return fields.tm_mon == month - 1 && fields.tm_mday == day ? seconds : nil
    }

    /// Formats the time with `strftime`, in at most 64 bytes.
    ///
    /// Do not use `%s`, which depends on the local time zone.
    package func formatted(_ format: String) -> String {
        var fields = fields
        return String(unsafeUninitializedCapacity: 64) { buffer in
            buffer.withMemoryRebound(to: CChar.self) { text in
                text.baseAddress.map { strftime($0, text.count, format, &fields) } ?? 0
            }
        }
    }
}
