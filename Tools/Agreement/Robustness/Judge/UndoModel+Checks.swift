import UndoKit

extension UndoModel.Fault {
    var check: GuaranteeViolation.Check {
        switch self {
        case .badRelease: .rollbackToBadRelease
        case .tooFar: .rollbackTooFar
        case .newCombination: .partialUndo
        }
    }

    func detail(from before: UndoModel.Stack, to after: UndoModel.Stack) -> String {
        let change = [before, after].map {
            $0.map { "\($0):\($1)" }.sorted().joined(separator: " ")
        }.joined(separator: " became ")
        switch self {
        case .badRelease(let service): return "\(change), which is not a good release of \(service)"
        case .tooFar(let service, let skipped):
            return "\(change), although \(service):\(skipped) had worked"
        case .newCombination: return "\(change), which have never run together"
        }
    }
}
