package import ArgumentParser

/// The arguments of a subcommand that the console's dialog for that command also understands.
package protocol SharedArguments: ParsableArguments {}

package struct UsageError: Error {
    package let message: String
}

extension SharedArguments {
    package init(words: [String]) throws(UsageError) {
        do { self = try Self.parse(words) } catch {
            throw UsageError(message: Self.message(for: error))
        }
    }
}
