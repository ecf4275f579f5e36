import Basics
import Localization
import SwarmModel

/// A change that the user requested from the cluster.
struct Operation: Sendable {
    enum State: Hashable, Sendable {
        case pending
        case done(SafeText)
        case failed(SafeText)
    }

    let id: OperationID
    let at: WallTime
    let title: SafeText
    /// The key or command line that started the operation.
    let origin: SafeText
    /// The object's kind, name, ID and version.
    let subject: SafeText
    let docker: SafeText
    var state = State.pending
    var finishedAt: WallTime?
    /// The change and the user's input, kept to reopen the dialog after a version conflict.
    var change: Change?
    var input: String?
    var originalInput: String?
    /// The completed steps of a multi-step operation.
    var steps: [SafeText] = []
    /// The steps that were skipped because the user stopped the operation.
    var left: [SafeText] = []
    /// Whether the operation can be stopped between steps.
    var hasSteps = false
    /// Whether the user requested a stop.
    var isStopped = false
    /// The target object as the confirmation dialog showed it, to list what another client changed.
    var known: RowSubject?
    /// Marks an asynchronous request that has no ``change``.
    var isAsynchronous = false
    /// Whether a script made the change, such as the one that sets up the demo.
    var isExternal = false

    /// Whether a successful response only means that Swarm has accepted the request.
    var isOnlyAccepted: Bool { isAsynchronous || !hasSteps && change?.isAsynchronous == true }
}

extension Change {
    /// Whether Swarm carries out the change after it has responded, so that it can still fail.
    var isAsynchronous: Bool {
        switch self {
        case .removeService: return false
        case .role, .availability(_, .drain): return true
        case .docker(let change):
            if case .deployStack = change.question { return true }
            return change.commands.contains { command in
                switch command {
                case .createService, .updateService, .rollbackService: true
                case .updateNode(_, _, let spec): spec.availability == .drain
                default: false
                }
            }
        default:
            guard case .service = subject else { return false }
            return true
        }
    }
}

extension ConsoleModel {
    /// Reports the successful response to an operation.
    mutating func reportSuccess(of operation: Operation) {
        operation.isOnlyAccepted
            ? toast("\(operation.title): accepted", .information)
            : toast("\(operation.title): done", .success)
    }
}

/// The requested operations and their results, oldest first.
struct OperationLog: Sendable {
    private(set) var operations: [Operation] = []
    private var nextNumber = 1

    private static let limit = 500

    var inFlight: Int { operations.count { $0.state == .pending } }

    mutating func takeID() -> OperationID {
        defer { nextNumber += 1 }
        return OperationID(number: nextNumber)
    }

    mutating func add(_ operation: Operation) {
        operations.append(operation)
        guard operations.count > Self.limit else { return }
        // A drain outlives hundreds of its own writes.
        operations.remove(at: operations.firstIndex { !$0.hasSteps || $0.state != .pending } ?? 0)
    }

    mutating func remove(_ id: OperationID) { operations.removeAll { $0.id == id } }

    /// The newest operation that is in progress and can be stopped.
    var stoppable: Operation? { operations.last { $0.hasSteps && $0.state == .pending } }

    subscript(id: OperationID) -> Operation? { operations.last { $0.id == id } }

    /// Modifies an operation that is in progress.
    mutating func change(_ id: OperationID, _ body: (inout Operation) -> Void) {
        guard let index = operations.lastIndex(where: { $0.id == id }) else { return }
        body(&operations[index])
    }

    /// Records an operation's result and returns the updated operation.
    mutating func finish(_ id: OperationID, _ state: Operation.State, at time: WallTime)
        -> Operation?
    {
        guard let index = operations.lastIndex(where: { $0.id == id }) else { return nil }
        operations[index].state = state
        operations[index].finishedAt = time
        return operations[index]
    }
}
