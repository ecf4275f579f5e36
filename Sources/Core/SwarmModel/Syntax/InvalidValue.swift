/// Why Docker rejects the value of a flag or of a key in a stack file.
package struct InvalidValue: Error, Hashable {
    package let reason: String
    package init(_ reason: String) { self.reason = reason }
}
