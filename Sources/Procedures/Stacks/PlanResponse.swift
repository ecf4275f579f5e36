import Basics
import ClusterSession
import Compose
import Operations
import Stacks
import SwarmModel
import SwarmStore

/// A plan as text or as JSON with the schema `skep.plan/2`.
struct PlanResponse {
    let plan: StackPlan
    let stack: String
    let store: Store
    let expected: ExpectedResult?
    /// Why the nodes cannot get a new image.
    let imageError: String?

    /// The error that the plan or its forecast shows.
    var rejection: String? {
        plan.rejection?.advice ?? imageError ?? expected?.forecast.rejections.first
    }

    /// Why the deployment would fail, which includes a service that it skips.
    var failure: String? { rejection ?? skipped.first }

    private var skipped: [String] { plan.items.compactMap(\.skipReason) }

    var index: PlanIndex { PlanIndex(of: stack, in: store) }
    private var items: [StackPlan.Item] { plan.items.filter { $0.change != .unchanged } }

    var outcome: Outcome {
        var outcome = Outcome(
            failure != nil ? .failed : plan.isEmpty ? .done : .changes,
            report: response
        )
        outcome.refusal = failure
        return outcome
    }

    var response: CommandReport {
        var response = CommandReport(schema: "skep.plan/2", list: "Changes", titles: [])
        let overwrittenChanges = OverwrittenChanges(of: stack, in: store)
        response.rows = items.map { row($0, overwrittenChanges: overwrittenChanges.fields(of: $0)) }
        response.quietLines = ["\(index)"]
        let verdict = expected?.verdict
        response.facts = [
            .init(key: "Stack", value: .string(stack)),
            .init(key: "Index", value: .number("\(index)")),
            .init(key: "IsEmpty", value: .bool(plan.isEmpty)),
            .init(key: "Refusal", value: failure.map { .string($0) } ?? .null),
            .init(key: "Restarts", value: .number("\(items.map(restarts).reduce(0, +))")),
            .init(key: "Notes", value: .array(plan.notes.map { .string($0.line.text) })),
            .init(key: "Waves", value: .array(plan.waves.map { .array($0.map { .string($0) }) })),
            .init(key: "Forecast", value: verdict.map { .string($0.message) } ?? .null),
            .init(
                key: "Expected",
                value: expected?.json(question: "Deploy stack \(stack)") ?? .null
            ),
        ]
        let warnings =
            plan.notes.map(\.line.text) + (expected?.warnings.map(\.message) ?? [])
            + [imageError].compactMap(\.self)
        response.remarks = warnings.uniqued().map { .init($0, .warning) } + [.init(summary)]
        if let verdict {
            let color: CommandReport.Color? = verdict.severity == nil ? nil : .warning
            let period = verdict.message.hasSuffix(".") ? "" : "."
            // The forecast cannot know whether the credentials are new.
            let hasLogin = items.contains { $0.change == .credentials && $0.restarts > 0 }
            let lead = hasLogin ? "Expected result with unchanged credentials" : "Expected result"
            response.remarks.append(.init("\(lead): \(verdict.message)\(period)", color))
        }
        response.remarks.append(.init("Index: \(index)", .dim))
        return response
    }

    private var summary: String {
        if rejection != nil { return "The deployment would be rejected." }
        if plan.isEmpty { return "No changes." }
        let marks = items.map { PlanMark($0.change) }
        let restarts = items.map(restarts).reduce(0, +)
        let skips = skipped.isEmpty ? "" : ", \(skipped.count) to skip"
        return "\(marks.count { $0 == .add }) to add, \(marks.count { $0 == .change }) to "
            + "change, \(marks.count { $0 == .remove }) to remove\(skips). Tasks to replace or stop: "
            + "\(restarts)."
    }

    private func row(_ item: StackPlan.Item, overwrittenChanges: [String: OverwrittenChange])
        -> CommandReport.Row
    {
        let mark = PlanMark(item.change)
        var fields: [SpecDifference] = []
        var effect = TaskEffect.none
        if case .change(let found, let known) = item.change {
            fields = found
            effect = known
        }
        let below = fields.compactMap { field -> CommandReport.Cell? in
            guard let overwrittenChange = overwrittenChanges[field.field] else { return nil }
            let message = "\(field.field) \(field.old) → \(field.new)"
            return .init("    \(message): \(overwrittenChange.text)", .warning)
        }
        return CommandReport.Row(
            name: item.name,
            json: [
                "Kind": .string(item.kind.rawValue), "Name": .string(item.name),
                "Change": .string(mark.word), "Tasks": .string(effect.word),
                "Restarts": .number("\(restarts(item))"), "Text": .string(item.text),
                "Fields": .array(
                    fields.map { field in
                        [
                            "Name": .string(field.field), "Old": .string(field.old.string),
                            "New": .string(field.new.string),
                            "SetsBack": overwrittenChanges[field.field].map { .string($0.text) }
                                ?? .null,
                        ]
                    }
                ),
            ],
            cells: [.init(item.markedText, mark.color)],
            below: below
        )
    }

    /// Returns the number of tasks that the item replaces or stops.
    private func restarts(_ item: StackPlan.Item) -> Int {
        guard item.kind == .service, item.change == .leftOver(isPruned: true) else {
            return item.restarts
        }
        return store.service(named: item.name).map { store.tally(of: $0.id).running } ?? 0
    }
}

extension TaskEffect {
    fileprivate var word: String {
        switch self {
        case .none: "run on"
        case .misplaced: "move"
        case .replaced: "replaced"
        }
    }
}

extension PlanResponse {
    /// Plans a request whose images and objects have been looked up.
    init(
        of request: StackRequest,
        hasForecast: Bool,
        in session: any ClusterSession,
        _ progress: any FrontEnd
    ) async {
        let store = await session.snapshot().store
        let plan = StackPlan(request, in: store)
        var expected: ExpectedResult?
        if hasForecast, !plan.isEmpty, plan.rejection == nil {
            expected = await ExpectedResult(before: store, progress) { () throws(EngineError) in
                try await session.rehearse(request.checkedDryRun())
            }
        }
        var imageError: String?
        do {
            try await RolloutWait(session: session, progress: progress).provideImages(
                of: request.unpullableSpecs(in: store),
                accepting: request.rollout.accepted,
                isDryRun: true
            )
        } catch {
            imageError = errorText(error)
        }
        self.init(
            plan: plan,
            stack: request.name.text,
            store: store,
            expected: expected,
            imageError: imageError
        )
    }
}

extension PlanMark {
    var color: CommandReport.Color {
        switch self {
        case .add: .good
        case .change: .warning
        case .remove, .refuse: .bad
        case .keep: .dim
        }
    }
}
