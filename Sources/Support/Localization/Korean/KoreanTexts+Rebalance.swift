extension KoreanTexts {
    static let rebalance = #"""
        rebalance
            리밸런스
        Rebalance
            리밸런스
        balance the nodes with the fewest moves, starting replacements first; or show progress
            노드가 고르도록 최소한의 태스크만 이동, 대체 태스크 먼저, 진행 중이면 보여 줌
        Cancel the rebalance and restore the current service
            리밸런스 중단: 진행 중인 것 되돌리기
        More tasks need to move. Run rebalance again afterward.
            더 있습니다. 다시 리밸런스하면 이어집니다.
        An interrupted rebalance is cleaned up first: %@
            이전 리밸런스가 남긴 것을 먼저 되돌림: %@
        skep then plans and makes their remaining moves.
            그다음 skep이 남은 이동을 계획하고 실행합니다.
        %@ cannot move: %@
            %@{은} 그대로 둠: %@
        skipping %@: %@
            %@{은} 그대로 둠: %@
        the tasks are already balanced
            이동할 것이 없습니다: 스웜이 새로 배치해도 이와 같습니다
        Tasks move one at a time. Each replacement starts before the old task stops.
            하나씩 차례로, 대체 태스크가 실행된 뒤 기존 태스크를 중지합니다.
        The tasks are already balanced
            이동할 것 없음: 스웜이 새로 배치해도 이와 같습니다
        No tasks can move
            이동할 수 있는 것이 없습니다
        Balancing requires moving 1 task
            태스크 1개만 이동하면 됩니다
        Balancing requires moving %@ tasks
            최소 %@개의 태스크를 이동해야 합니다
        not all of its replicas are running
            레플리카가 모두 실행 중이지 않습니다
        a global service runs one task on each node
            글로벌 서비스는 노드마다 태스크가 있습니다
        moving a job would run it twice
            잡은 두 번 실행하지 않습니다
        its volume %@ would stay behind
            볼륨 %@{이} 원래 노드에 남습니다
        it publishes port %@ in host mode on its current node
            실행 중인 노드의 포트 %@{으로} 호출됩니다
        it is spread by %@ instead of by node
            노드가 아니라 %@ 기준으로 분산됩니다
        update is paused
            업데이트가 일시 중지되었습니다
        it is being updated
            업데이트 중입니다
        Tasks, in order
            태스크 (차례로 진행)
        Unbalanced services that cannot move
            이동해야 하지만 그대로 두는 서비스
        canceling: restoring the current service
            진행 중인 것을 되돌리는 중
        %@ of %@ moved; the failed moves were reverted
            %@/%@개 이동. 실행되지 못한 것은 되돌렸습니다
        rebalance complete: %@ moved
            필요한 이동을 모두 마쳤습니다: %@
        canceled: moved tasks stay on their new nodes
            중단함: 이미 이동한 것은 그대로입니다
        Rebalance: move a task of %@
            리밸런스: %@의 태스크 이동
        Rebalance: restore %@
            리밸런스: %@ 복원
        a rebalance of %@ was interrupted: run rebalance to clean up
            %@의 리밸런스가 도중에 끝났습니다. rebalance로 되돌립니다
        rebalanced, except for %@
            %@{을} 제외하고 리밸런스했습니다
        rebalanced: %@ moved
            리밸런스 완료: %@ 이동
        rebalance canceled
            리밸런스를 중단했습니다
        %@ of %@ moved
            %@/%@개 이동
        %@: each task stops before its replacement starts
            %@: 각 태스크를 중지한 뒤 대체 태스크를 시작합니다
        Swarm does not rebalance automatically. For each move, skep pauses the source node and adds a temporary constraint until one task is replaced. Slot numbers do not change.
            스웜은 스스로 리밸런스하지 않습니다. skep은 이동할 때마다 원본 노드를 일시 중지하고 태스크 하나가 교체될 때까지 임시 제약 조건을 추가합니다. 슬롯 번호는 바뀌지 않습니다.
        """#
}
