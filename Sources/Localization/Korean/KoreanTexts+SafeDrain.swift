extension KoreanTexts {
    static let safeDrain = #"""
        Give the safe drain up: put everything back
            안전 드레인 중단: 모두 되돌리기
        give up
            중단
        Try those again that could not move
            이동하지 못한 태스크 다시 시도
        try again
            다시 시도
        Drain although some could not move
            일부가 이동하지 못해도 드레인
        drain anyway
            그래도 드레인
        Healthy elsewhere
            다른 노드에서 정상
        Tried again
            다시 시도
        Services, one after the other
            서비스 (차례로 진행)
        none has to move
            이동할 것 없음
        stop with the drain, not replaced: %@
            드레인과 함께 중지, 교체되지 않음: %@
        jobs, whose end is waited for: %@
            끝나기를 기다리는 작업(job): %@
        pausing the node
            노드 일시 중지 중
        moving its tasks, each replacement runs first
            태스크 이동 중, 대체 태스크 먼저 실행
        held: some could not move; r tries again, D drains anyway, x gives up
            보류: 일부 이동 불가 · r 다시 시도 · D 그래도 드레인 · x 중단
        draining what is left
            남은 태스크 드레인 중
        putting everything back
            모두 되돌리는 중
        the node is not ready: what ran there is replaced as after a loss
            노드가 ready가 아닙니다. 실행되던 태스크는 장애 때처럼 교체됩니다
        the node is drained; what could not move was stopped
            노드를 드레인했습니다. 남은 태스크는 중지했습니다
        it is over
            끝났습니다
        it is under way: nothing is held up
            진행 중이며 보류된 태스크가 없습니다
        the node is drained
            노드를 드레인했습니다
        given up: specs and node are as they were, what has moved stays
            중단됨: 스펙과 노드는 원래대로이고, 이동한 태스크는 그대로입니다
        the cluster went to another moment: begin it again
            클러스터가 다른 시점으로 이동했습니다. 다시 시작하세요
        a safe drain of %@ was left half done: safe-drain %@ takes it up
            %@의 안전 드레인이 끝나지 않았습니다. 이어서 하려면 safe-drain %@
        cannot move:
            이동 불가:
        Swarm has no such drain: skep pauses the node and changes each service's spec in turn (a constraint against the node, start-first, %@ at a time), and puts the spec back when its tasks have moved.
            스웜에는 이런 드레인이 없습니다. skep이 노드를 일시 중지하고 서비스 스펙을 차례로 바꾼 뒤(노드를 피하는 제약 조건, start-first, 한 번에 %@개), 태스크가 이동하면 스펙을 되돌립니다.
        The spec before it, to which a rollback returns, is then the one with that constraint.
            이후 롤백하면 그 제약 조건이 있는 스펙으로 돌아갑니다.
        the node is gone
            노드가 사라졌습니다
        its networks give its replacement no address
            네트워크에 대체 태스크가 쓸 주소가 없습니다
        waits for its own update
            서비스의 업데이트가 끝나기를 기다리는 중
        its own update is held
            서비스의 업데이트가 보류되어 있습니다
        its own update is paused
            서비스의 업데이트가 멈춰 있습니다
        its replacement failed:
            대체 태스크 실패:
        Safe drain of %@: %@
            %@ 안전 드레인: %@
        move %@
            %@ 이동
        restore %@
            %@ 되돌리기
        node %@ was lost before it was empty
            노드 %@{을} 다 비우기 전에 잃었습니다
        node %@ is drained; not moved before: %@
            노드 %@{을} 드레인했습니다. 먼저 이동하지 못한 태스크: %@
        node %@ is drained, safely
            노드 %@{을} 안전하게 드레인했습니다
        safe drain of %@ given up
            %@ 안전 드레인을 중단했습니다
        safe drain of %@: %@
            %@ 안전 드레인: %@
        %@ of %@ moved, %@ healthy
            %2$@개 중 %1$@개 이동, %3$@개 정상
        Moved away
            이동 완료
        its own update stands
            서비스의 업데이트가 막혀 있습니다
        a new task of it was lost with its node
            새 태스크가 노드와 함께 유실되었습니다
        """#
}
