import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

// Applies the admission decision to the action of any dialog.
extension DialogBuilder {
    /// Returns a dialog's contents, with the operations and the data that its action would endanger.
    func admittedContents(of change: Change, input: String) -> DialogContent {
        var contents = contents(of: change, input: input)
        guard contents.rejection == nil, let action = contents.action else { return contents }
        switch action.byKey {
        case .command(let command): contents.action = .command(admit(command, &contents))
        case .commands(let commands):
            contents.action = .commands(commands.map { admit($0, &contents) })
        case .changeSpec(let reference, let version, let edit):
            let command = edit.command(for: reference, version: version, in: cluster)
            admitUnchanged([command].compactMap(\.self), &contents)
        case .docker(let change): admitUnchanged(change.commands, &contents)
        case .removeStack(let name):
            let services = store.services.filter { $0.stack == name }
            admitUnchanged(services.map { .removeService($0.id) }, &contents)
        case .rotateData(let rotation):
            // Any valid ID shows that the rotation changes the task template.
            let id = String(repeating: "0", count: 25)
            let users = rotation.users(in: store)
            admitUnchanged(
                users.map { $0.updating(to: rotation.moved($0.spec, to: id)) },
                &contents
            )
        case .safeDrain(let node, var options):
            guard let refusal = admission().refusal(ofUsing: node) else { break }
            contents.requireAcceptance(of: refusal)
            options.accepted.append(refusal.override)
            contents.action = .safeDrain(node, options)
        case .cleanup(let node?):
            guard let refusal = admission().refusal(ofActivating: node) else { break }
            contents.requireAcceptance(of: refusal)
        // Their plans or their runners decide for each step.
        case .deployStack, .takeBackStack, .rebalance, .cleanup(nil), .storage,
            .subcommand, .answer:
            break
        // These change no existing object of the swarm.
        case .createFromFile, .branch, .quit, .ask: break
        }
        if contents.needsAcceptance { contents.verb = "\(contents.verb) anyway" }
        return contents
    }

    private func admission(accepting accepted: [RiskAcceptance] = []) -> Admission {
        Admission(cluster.snapshot, accepting: accepted)
    }

    /// Returns the command to send once the user has accepted the refusals that the dialog shows.
    private func admit(_ command: ClusterCommand, _ contents: inout DialogContent) -> ClusterCommand
    {
        var accepted: [RiskAcceptance] = []
        while true {
            do throws(Refusal) {
                let (admitted, note) = try admission(accepting: accepted).admit(command)
                if let note { contents.warn(note) }
                return admitted
            } catch {
                guard !accepted.contains(error.override) else { return command }
                accepted.append(error.override)
                contents.requireAcceptance(of: error)
            }
        }
    }

    /// Checks commands that are sent exactly as the user wrote them, so that no pin can be added.
    private func admitUnchanged(_ commands: [ClusterCommand], _ contents: inout DialogContent) {
        for command in commands {
            switch admission().decide(command) {
            case .allow: break
            case .wait(let refusal), .refuse(let refusal): contents.requireAcceptance(of: refusal)
            case .keep:
                let name = command.service.flatMap { store.service($0) }?.name ?? ""
                contents.warn("This removes the pin that keeps \(name) with its data.")
                contents.needsAcceptance = true
            }
        }
    }
}

extension DialogContent {
    fileprivate mutating func requireAcceptance(of refusal: Refusal) {
        needsAcceptance = true
        guard !suggestions.contains(refusal.remedy) else { return }
        warn(refusal.reason)
        suggestions.append(refusal.remedy)
    }
}
