import Glibc

/// An error from the operating system.
package struct SystemError: Error {
    package let code: Int32

    package init(code: Int32) { self.code = code }

    package static var last: SystemError { SystemError(code: errno) }
    package static let wouldBlock = EWOULDBLOCK

    /// The system's message, such as `Permission denied`.
    package var reason: String { String(cString: strerror(code)) }
}
