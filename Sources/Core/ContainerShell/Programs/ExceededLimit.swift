/// The error that stops a text program before it uses too much time or memory.
package struct ExceededLimit: Error, CustomStringConvertible {
    let what: String
    let limit: String

    package var description: String { "\(what) exceeds the limit of \(limit)" }

    func failure(of program: String) -> ShellError {
        ShellError(message: "\(program): \(description)", code: 2)
    }
}
