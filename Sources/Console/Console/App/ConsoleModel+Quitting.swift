import Basics
import Localization
import Operations
import Reports

extension ConsoleModel {
    /// The operations that stop halfway if this console exits.
    var dependentWork: [LocalizedText] {
        let stepped = operations.operations.filter {
            $0.hasSteps && $0.state == .pending && subcommands[$0.id]?.call.isChange != false
        }
        let rebalance: [LocalizedText] = rebalances.last?.phase.isOver == false ? ["Rebalance"] : []
        return drains.unfinished.map { "Safe drain of node \($0)" } + rebalance
            + stepped.map { LocalizedText(named: $0.title) }
            + background.unfinished
    }

    /// Whether an interrupted operation has steps left that the cluster can accept now.
    var isCleaningUp: Bool {
        guard changeableSnapshot != nil else { return false }
        return !drains.unfinished.isEmpty || rebalances.last?.isOver == false
    }

    /// Quits, or asks first.
    ///
    /// Ctrl-C is not `isMeant`, because it also interrupts other programs.
    mutating func quit(isMeant: Bool = false) -> [ConsoleEffect] {
        if case .dialog(let dialog) = layer, case .quit? = dialog.change { return [.quit] }
        let work = dependentWork + workInOtherTabs
        if !work.isEmpty, cluster != nil { return ask(.quit(work)) }
        guard operations.inFlight > 0, !isMeant, !asksToQuit else { return [.quit] }
        asksToQuit = true
        toast(
            "\(Amount.count(operations.inFlight, "operation")) in progress: press ^c again to quit anyway",
            .warning
        )
        return []
    }
}

extension DialogBuilder {
    func quitContents(_ work: [LocalizedText]) -> DialogContent {
        var contents = DialogContent(
            title: "Operations depend on this console",
            docker: "",
            verb: "Quit"
        )
        for line in work { contents.warn(line) }
        contents.addLine(
            "They stop halfway if you quit. Any skep can resume or cancel them with :operations or skep operations."
        )
        contents.needsAcceptance = true
        contents.action = .quit
        return contents
    }
}
