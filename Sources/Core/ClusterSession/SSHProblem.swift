/// The cause of a failed `ssh` connection, as far as its output shows.
package enum SSHProblem: Sendable {
    case hostKey
    /// In batch mode, a key with a passphrase gives the same message as an unknown key.
    case loginDenied
    case socketDenied, noDaemon, noDocker, noRoute, other

    /// Whether another login fails in the same way until the user changes something.
    package var isRejection: Bool { self == .hostKey || self == .loginDenied }
}
