import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel

// Handles specs returned by the editor, and unlocks locked engines.
extension ConsoleModel {
    /// Shows the user's edits for confirmation before they are sent.
    mutating func handle(
        _ reference: ObjectReference,
        _ edit: Result<SpecEdit, EngineError>
    ) -> [ConsoleEffect] {
        switch edit {
        case .success(let edit) where edit.before == edit.after || edit.before + "\n" == edit.after:
            toast("no changes were made", .information)
            return []
        case .success(let edit):
            guard let cluster else { return [] }
            let dialog = Dialog(
                [.editSpec(reference, edit)],
                input: nil,
                origin: origin,
                cluster: cluster
            )
            // Keys typed before now went to the editor, so they are no reason to defer the dialog.
            open(late: dialog, after: now)
            return []
        case .failure(let error):
            toast(error.message.safe, .failure)
            return []
        }
    }

    /// Unlocks the attached engine.
    ///
    /// This is the only request allowed while the connection is lost.
    mutating func unlock(key: String) throws(PromptError) -> [ConsoleEffect] {
        if settings.isReadOnly { throw PromptError("this console is read-only") }
        if cluster?.snapshot.source.isEmbedded == true {
            throw PromptError("specify the manager to unlock: unlock NODE KEY")
        }
        let id = operations.takeID()
        operations.add(
            Operation(
                id: id,
                at: now,
                title: "Unlock the engine",
                // Keep the unlock key out of the operations log.
                origin: ":unlock KEY",
                subject: "",
                docker: "docker swarm unlock"
            )
        )
        return [.unlock(key: key, id)]
    }
}
