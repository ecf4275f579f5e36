import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Builds the dialog contents for a change from the current cluster state.
struct DialogBuilder {
    let cluster: ClusterState
    /// The text of the input field before the user edited it.
    var originalInput = ""
    /// Nodes that are drained together.
    private let leaving: Set<NodeID>

    init(cluster: ClusterState, changes: [Change]) {
        self.cluster = cluster
        leaving = Set(
            changes.compactMap {
                if case .safeDrain(let id, _, _) = $0 { return id }
                return nil
            }
        )
    }

    var store: Store { cluster.store }

    /// Returns the initial input that all changes share, or an empty string if they differ.
    func commonInput(for changes: [Change]) -> String {
        let inputs = Set(changes.map { firstInput(for: $0) })
        return (inputs.count == 1 ? inputs.first : nil) ?? ""
    }

    /// Returns the initial text of the input field.
    func firstInput(for change: Change) -> String {
        switch change {
        case .flagged(let change, _): return firstInput(for: change)
        case .nodeLabels(let id):
            return store.node(id).map { LabelText.write($0.spec.labels) } ?? ""
        case .serviceLabels(let id):
            return store.service(id).map { LabelText.write($0.spec.labels) } ?? ""
        case .scale(let id):
            return store.service(id)?.spec.mode.replicas.map { "\($0)" } ?? ""
        case .image(let id), .canary(let id, _):
            return store.service(id).map { RowReader.shortImage($0.spec.task.container.image) }
                ?? ""
        case .transferVolume(let transfer, _): return transfer.volume + ".tar"
        case .moveVolume(let volume, _): return suggestedTarget(of: volume)
        default: return ""
        }
    }

    func contents(of change: Change, input: String) -> DialogContent {
        var contents = ownContents(of: change, input: input)
        // Do not require a typed name for a change that is rejected.
        if contents.rejection != nil { contents.confirmName = nil }
        return contents
    }

    func ownContents(of change: Change, input: String) -> DialogContent {
        switch change {
        case .availability(let id, let availability):
            node(id) { availabilityContents($0, availability) }
        case .safeDrain(let id, let count, let isStrict):
            node(id) {
                drainContents(
                    $0,
                    .init(for: $0, parallelism: count, isStrict: isStrict),
                    with: leaving
                )
            }
        case .rebalance(let plan): rebalanceContents(plan)
        case .role(let id, let role): node(id) { roleContents($0, role) }
        case .nodeLabels(let id): node(id) { labelContents($0, input: input) }
        case .removeNode(let id): node(id) { removeContents($0) }
        case .addNode(let role, let zone): addContents(role, zone: zone, name: input)
        case .leave(let id): node(id) { leaveContents($0) }
        case .forceNewCluster(let id): node(id) { forceContents($0) }
        case .unlock(let id, let key): node(id) { unlockContents($0, key: key) }
        case .fault(let plan): faultContents(plan)
        case .rotateToken(let role): rotateContents(role)
        case .rotateUnlockKey: rotateKeyContents()
        case .lock(let isOn): lockContents(isOn)
        case .scale(let id): service(id) { scaleContents($0, input: input) }
        case .image(let id): service(id) { imageContents($0, input: input) }
        case .serviceLabels(let id): service(id) { labelContents($0, input: input) }
        case .environment(let id): service(id) { environmentContents($0, input: input) }
        case .forceUpdate(let id): service(id) { forceContents($0) }
        case .resumeUpdate(let id): service(id) { resumeContents($0) }
        case .holdUpdate(let id): service(id) { pauseContents($0) }
        case .editSpec(let reference, let edit): editContents(reference, edit)
        case .rotateData(let rotation): rotateDataContents(rotation)
        case .rollback(let id, let number, let allAtOnce):
            service(id) { rollbackContents($0, to: number, allAtOnce: allAtOnce) }
        case .chooseRollback(let checklist): checklist.contents(now: cluster.snapshot.now)
        case .swarmRollback(let id): service(id) { swarmRollbackContents($0) }
        case .canary(let id, let options): service(id) { canaryContents($0, options, input: input) }
        case .promote(let subject, let isFull): promoteContents(subject, isFull: isFull)
        case .abort(let subject): abortContents(subject)
        case .cleanup: cleanupContents()
        case .removeService(let id): service(id) { removeContents($0) }
        case .flagged(let change, let flags): flaggedContents(change, flags, input: input)
        case .killContainer(let id): killContents(id)
        case .removeObject(let reference): removeContents(reference)
        case .removeStack(let name): removeStackContents(name)
        case .deployStack(let id, let call, let risks): deployContents(id, call, risks: risks)
        case .rollBackStack(let request): rollbackContents(request)
        case .createFromFile(let kind, let name, let path):
            createContents(kind, name: name, path: path)
        case .createNetwork(let name): createNetworkContents(name)
        case .docker(let change): dockerContents(change)
        case .storage(let change): storageContents(change)
        case .maintenance(let nodes): maintenanceContents(nodes, input: input)
        case .transferVolume(let transfer, let node):
            transferContents(transfer, on: node, file: input)
        case .moveVolume(let volume, let source): moveContents(volume, from: source, input: input)
        case .subcommand(let call, let lines, let isRisky):
            subcommandContents(call, lines: lines, isRisky: isRisky)
        case .answer(let id, let question, let title, let output):
            answerContents(id, question, title: title, output: output, input: input)
        case .quit(let work, let losesCluster): quitContents(work, losesCluster: losesCluster)
        case .branch(let moment, let now, let isForgotten):
            branchContents(moment, now: now, isForgotten: isForgotten)
        }
    }

    private func node(_ id: NodeID, _ make: (Node) -> DialogContent) -> DialogContent {
        store.node(id).map(make) ?? Self.gone("node")
    }

    private func service(_ id: ServiceID, _ make: (Service) -> DialogContent) -> DialogContent {
        store.service(id).map(make) ?? Self.gone("service")
    }

    static func gone(_ kind: String) -> DialogContent {
        var contents = DialogContent(title: "\(word: kind) not found", docker: "", verb: "OK")
        contents.rejection = "the \(word: kind) no longer exists"
        return contents
    }

    private func branchContents(
        _ moment: Moment,
        now: Moment,
        isForgotten: Bool
    ) -> DialogContent {
        let snapshot = cluster.snapshot
        let time = Age.timeOfDay(nanoseconds: snapshot.wallTime(of: moment).nanoseconds)
        var contents = DialogContent(title: "Continue from \(time)", docker: "", verb: "Continue")
        contents.addLine("The cluster rewinds to \(time) and its clock is paused.")
        contents.addLine("To resume, press F9 to show the clock, then press Space.")
        contents.warn("all changes in the last \(Age.text(now - moment)) will be undone")
        contents.action = DialogAction(forecast: .without(.isKnown)) {
            [.branch(moment, $0.record($1))]
        }
        guard snapshot.origin == nil else { return contents }
        contents.addLine(
            "A copy of the current journal is saved next to the cluster's journal.",
            .dim
        )
        if isForgotten {
            contents.addLine("Both files are deleted when this cluster's console exits.", .dim)
        }
        return contents
    }
}
