import Basics
import Localization
import Operations
import Reports
import SwarmModel

/// One row of the rollout screen, which shows the progress of one slot.
struct RolloutRow: Sendable {
    enum Phase: Int, Hashable, Comparable, Sendable, CaseIterable {
        case assign, prepare, start, watch

        static func < (lhs: Self, rhs: Self) -> Bool { lhs.rawValue < rhs.rawValue }

        /// The previous phase.
        ///
        /// The first phase returns itself.
        var previous: Phase { Phase(rawValue: rawValue - 1) ?? self }
    }

    /// The time spent in one phase, or in several phases whose transitions were not observed.
    struct PhaseInterval: Hashable, Sendable {
        let phases: ClosedRange<Phase>
        let spent: Duration

        /// Whether the time belongs to a single phase.
        var isSeen: Bool { phases.lowerBound == phases.upperBound }
    }

    enum State: Hashable, Sendable {
        case untouched
        /// The task is pending, with the scheduler's reason.
        case blocked(String)
        /// The task waits for the old task to stop or for the restart delay to pass.
        case held
        case working(Phase)
        case watched(left: Duration)
        case done
        /// The task already matched the spec before the rollout started.
        case kept
        /// The task was shut down on request and will be replaced.
        case stopped
        case failed(String)
    }

    let slot: SlotProgress
    let state: State
    /// The time spent in the phases, in order and without gaps.
    let stretches: [PhaseInterval]

    init(_ slot: SlotProgress, reading: RolloutProgress) {
        self.slot = slot
        state = Self.state(of: slot, reading: reading)
        stretches =
            state == .kept ? [] : slot.new.map { Self.stretches(of: $0, reading: reading) } ?? []
    }

    /// The period in which the containers of the old and the new task both ran.
    func overlap(at now: Moment) -> Range<Moment>? {
        guard state != .kept, let oldEnd = oldEnd(at: now), let new = slot.new?.milestones,
            let start = new.starting ?? new.running
        else { return nil }
        let end = min(oldEnd, new.ended ?? now)
        return start < end ? start..<end : nil
    }

    /// The time up to which the old task ran, or `nil` if it never did or was lost with its node.
    func oldEnd(at now: Moment) -> Moment? {
        if slot.runsOld { return now }
        return slot.old?.hadStarted == true ? slot.old?.milestones.ended : nil
    }

    private static func state(of slot: SlotProgress, reading: RolloutProgress) -> State {
        guard let new = slot.new else { return .untouched }
        if new.isStranded, new.state < .running {
            return .failed(localized("abandoned before it started"))
        }
        switch new.state {
        case .new, .pending:
            if new.error.isEmpty { return .working(.assign) }
            // The old task is about to free the port or capacity that the new one needs.
            return slot.stage == .working ? .held : .blocked(new.error)
        case .assigned, .accepted: return .working(.assign)
        case .preparing: return .working(.prepare)
        case .ready: return new.desired == .ready ? .held : .working(.prepare)
        case .starting: return .working(.start)
        case .running:
            if reading.tracker.isKept(new) { return .kept }
            let since = new.milestones.running ?? new.since
            let left = reading.config.effectiveMonitor - (reading.now - since)
            return reading.isActive && left > .zero ? .watched(left: left) : .done
        case .shutdown, .remove: return .stopped
        case .complete, .failed, .rejected, .orphaned:
            return .failed(new.error.isEmpty ? new.state.word : new.error)
        }
    }
}

// MARK: - Time spent

extension RolloutRow {
    /// Splits a task's lifetime at the observed state transitions.
    ///
    /// An engine reports only a task's latest state, so all phases between two observed states are
    /// merged into one interval.
    private static func stretches(
        of task: TaskSummary,
        reading: RolloutProgress
    ) -> [PhaseInterval] {
        let stones = task.milestones
        let starts: [(phase: Phase, moment: Moment?)] = [
            (.assign, stones.created), (.prepare, stones.preparing), (.start, stones.starting),
            (.watch, stones.running),
        ]
        let entered = starts.compactMap { start in start.moment.map { (start.phase, $0) } }
        return entered.enumerated().map { index, start in
            let (phase, moment) = start
            if index + 1 < entered.count {
                let (next, end) = entered[index + 1]
                return PhaseInterval(
                    phases: phase...max(phase, next.previous),
                    spent: max(.zero, end - moment)
                )
            }
            let last = lastPhase(of: task, known: phase, isSampled: reading.tracker.isSampled)
            let end = stones.ended ?? reading.now
            let watched = moment + reading.config.effectiveMonitor
            return PhaseInterval(
                phases: phase...max(phase, last),
                spent: max(.zero, (phase == .watch ? min(watched, end) : end) - moment)
            )
        }
    }

    /// Returns the latest phase that a task may have reached, given its last observed phase.
    private static func lastPhase(of task: TaskSummary, known: Phase, isSampled: Bool) -> Phase {
        switch task.state {
        case .new, .pending, .assigned, .accepted: .assign
        case .preparing, .ready: .prepare
        case .starting: .start
        case .running: .watch
        // The task may have run between two polls.
        case .complete, .shutdown, .failed, .rejected, .remove, .orphaned:
            isSampled ? .watch : known
        }
    }
}

extension RolloutProgress {
    /// Returns the rows for a range of slots, in order.
    func rows(_ range: Range<Int>) -> [RolloutRow] {
        tracker.slotKeys[range.clamped(to: 0..<tracker.slotKeys.count)].compactMap { slot in
            tracker.slot(at: slot).map { RolloutRow($0, reading: self) }
        }
    }
}
