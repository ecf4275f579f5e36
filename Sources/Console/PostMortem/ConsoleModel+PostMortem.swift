import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// What is asked of a node for the page that explains a task.
struct PostMortemInquiry: Sendable {
    let question: PlacementQuestion
    /// The cluster in which was looked whose end it is about.
    var version: UInt64
    /// `nil` where nobody has died.
    var task: TaskID?
    var call: NodeCallID?
    var answer: PostMortem?
}

extension ConsoleModel {
    /// Asks the node of the task that is explained, and nobody once the page is left.
    mutating func syncPostMortem() -> [ConsoleEffect] {
        guard case .text(let page) = pages.top.body, case .why(let question) = page.content,
            let cluster
        else { return endInquiry() }
        let version = cluster.edition
        let isSame = inquiry?.question == question
        if isSame, inquiry?.version == version { return [] }
        let task = cluster.deceased(of: question)?.id
        if isSame, inquiry?.task == task {
            inquiry?.version = version
            return []
        }
        var effects = endInquiry()
        var next = PostMortemInquiry(question: question, version: version, task: task)
        if let task, past == nil {
            let id = takeNodeCallID()
            next.call = id
            effects.append(.askNodes(.postMortem(task), id))
        } else if task != nil {
            let words = localized("nodes tell of now only: F8 goes there")
            let error = EngineError(status: 409, message: words)
            next.answer = PostMortem(container: .failure(error), log: .failure(error))
        }
        inquiry = next
        refreshText()
        return effects
    }

    private mutating func endInquiry() -> [ConsoleEffect] {
        defer { inquiry = nil }
        return inquiry?.call.map { [.stopAsking($0)] } ?? []
    }

    mutating func handle(_ id: NodeCallID, _ postMortem: PostMortem) -> [ConsoleEffect] {
        guard inquiry?.call == id else { return [] }
        inquiry?.answer = postMortem
        refreshText()
        return []
    }
}

extension ClusterState {
    /// Whose end answers a question; `nil` where none does.
    func deceased(of question: PlacementQuestion) -> SwarmTask? {
        switch question {
        case .task(let id): return deceased(of: id)
        case .next(let id):
            // A place that is empty since its task died.
            return store.tasks(of: id).last { task in
                task.hasFailed
                    && !store.tasks(of: id, in: task.place).contains { $0.state == .running }
            }
        }
    }

    /// Its own end, else that of the one before it in its place.
    ///
    /// One that is about to start is told of itself: its health check may hold it up.
    private func deceased(of id: TaskID) -> SwarmTask? {
        guard let task = store.task(id) else { return nil }
        if task.isDead { return task }
        if let before = predecessor(of: task), before.hasFailed { return before }
        return task.state == .starting ? task : nil
    }
}
