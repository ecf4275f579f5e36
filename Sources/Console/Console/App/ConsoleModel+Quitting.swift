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
        return stepped.map { LocalizedText(named: $0.title) } + background.unfinished
    }

    /// Whether the user has changed a cluster that is deleted when the console exits.
    ///
    /// A lesson builds its cluster again at any time, and a copy is meant to be discarded.
    var hasUnsavedCluster: Bool {
        guard settings.isForgotten, lessons.run == nil, !isCopy else { return false }
        return operations.operations.contains { operation in
            let isReading =
                subcommands[operation.id]?.call.isChange == false
                || networks.requestRuns[operation.id] != nil
            return !operation.isExternal && !isReading
        }
    }

    /// Quits, or asks first.
    ///
    /// Ctrl-C is not `isMeant`, because it also interrupts other programs.
    mutating func quit(isMeant: Bool = false) -> [ConsoleEffect] {
        let work = dependentWork + workInOtherTabs
        let losesCluster = hasUnsavedCluster || hasUnsavedClusterInOtherTabs
        if !work.isEmpty || losesCluster, cluster != nil {
            return ask(.quit(work, losesCluster: losesCluster))
        }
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
    func quitContents(_ work: [LocalizedText], losesCluster: Bool) -> DialogContent {
        var contents = DialogContent(
            title: work.isEmpty
                ? "Quit and delete the demo cluster" : "Operations depend on this console",
            docker: "",
            verb: "Quit"
        )
        if losesCluster {
            contents.warn("your changes to the demo cluster will be lost")
            contents.addLine("To keep a cluster, start it with skep demo --state DIR.")
        }
        for line in work { contents.warn(line) }
        if !work.isEmpty {
            contents.addLine(
                "They stop halfway if you quit. To finish one later, resume it in :operations or repeat its command."
            )
        }
        contents.needsAcceptance = true
        contents.action = DialogAction { _, _ in [.quit] }
        return contents
    }
}
