extension KoreanTexts {
    static let nodes = #"""
        Tasks of the node
            노드의 태스크
        Drain: move its tasks away
            드레인: 태스크를 다른 노드로 이동
        Pause (cordon): no new tasks
            일시 중지(cordon): 새 태스크를 받지 않음
        Activate (uncordon): take tasks again
            활성화(uncordon): 태스크를 다시 받음
        Promote or demote, with the quorum before and after
            승격 또는 강등, 전후 쿼럼 표시
        Remove from the swarm
            스웜에서 제거
        its availability is %@ already
            가용성이 이미 %@입니다
        Logs of all tasks on the node, in order of time
            노드의 모든 태스크 로그, 시간순
        Activate
            활성화
        Pause
            일시 중지
        Drain
            드레인
        %@ node %@
            노드 %2$@ %1$@
        New tasks may come here again.
            새 태스크가 다시 배치될 수 있습니다.
        Nothing moves back by itself: rebalance moves the fewest tasks that level the nodes.
            저절로 되돌아오지 않습니다. rebalance가 최소한의 태스크만 옮겨 노드를 고르게 합니다.
        Running tasks stay; no new ones come here (cordon).
            실행 중인 태스크는 그대로 두고 새 태스크는 받지 않습니다(cordon).
        Safe drain is skep's own: each replacement runs before its task stops.
            안전 드레인은 skep의 기능으로, 대체 태스크가 실행된 뒤 기존 태스크를 중지합니다.
        Promote node %@
            노드 %@ 승격
        Demote node %@
            노드 %@ 강등
        Promote
            승격
        Demote
            강등
        it is a %@ already
            이미 %@입니다
        It takes part in the managers' decisions; its tasks stay.
            매니저 합의에 참여하며 태스크는 그대로입니다.
        It becomes a worker; its tasks stay.
            워커가 되며 태스크는 그대로입니다.
        Remove node %@
            노드 %@ 제거
        it is a manager: demote it first (the engine refuses, even with --force)
            매니저이므로 먼저 강등하세요(엔진은 --force로도 거부합니다)
        %@ here become orphaned; it is replaced elsewhere.
            이 노드의 %@{은} orphaned가 되고 다른 노드에서 교체됩니다.
        %@ here become orphaned; they are replaced elsewhere.
            이 노드의 %@{은} orphaned가 되고 다른 노드에서 교체됩니다.
        the node is ready: it is removed by force; drain it and let it leave first
            노드가 ready라서 강제로 제거합니다. 먼저 드레인하고 스웜에서 이탈시키세요
        %@ on it cannot be reached any more
            이 노드의 %@에 더는 접근할 수 없습니다
        constraints of %@ no longer hold: their tasks leave at once
            %@의 제약 조건에 더는 맞지 않아 태스크가 즉시 이동합니다
        Join a %@
            %@ 참가
        Join
            참가
        host name (empty: %@)
            호스트 이름 (비우면 %@)
        there is a node %@ already
            노드 %@{이} 이미 있습니다
        A simulated machine with 4 cores and 8 GiB joins as a %@.
            4코어 8GiB 시뮬레이션 머신이 %@{으로} 참가합니다.
        It stands in zone %@.
            존 %@에 배치됩니다.
        It stands in zone %@, the first one there.
            존 %@의 첫 노드로 배치됩니다.
        move its tasks away
            태스크를 다른 노드로 이동
        no new tasks (cordon)
            새 태스크를 받지 않음 (cordon)
        take tasks again
            태스크를 다시 받음
        make it a manager
            매니저로 승격
        make it a worker
            워커로 강등
        a new simulated machine joins
            새 시뮬레이션 머신 참가
        usage: join worker|manager [NAME [ZONE]]
            사용법: join worker|manager [NAME [ZONE]]
        Engine labels
            엔진 레이블
        If demoted
            강등할 경우
        cpu %@, memory %@
            cpu %@, 메모리 %@
        No tasks run here; nothing moves.
            이 노드에 실행 중인 태스크가 없어 이동할 것이 없습니다.
        %@ moves: %@
            %@{이} 이동합니다: %@
        %@ move: %@
            %@{이} 이동합니다: %@
        interrupted, with one replica only: %@
            레플리카가 하나뿐이라 중단됩니다: %@
        Global tasks stop here and are not replaced: %@
            global 태스크는 중지되고 교체되지 않습니다: %@
        tasks of jobs are not moved, the node is empty when they end: %@
            작업(job)의 태스크는 이동하지 않으며, 끝나야 노드가 비워집니다: %@
        not replaced, as the restart condition is none: %@
            재시작 조건이 none이라 교체되지 않습니다: %@
        probably not replaced, as the restarts are used up: %@
            재시작 횟수를 다 써서 교체되지 않을 수 있습니다: %@
        tasks of jobs are not replaced: %@
            작업(job)의 태스크는 교체되지 않습니다: %@
        stopped here, done or not, when it ends on another node: %@
            다른 노드에서 끝나면 여기서는 완료 전이라도 중지됩니다: %@
        volume %@ stays behind: moved tasks start with an empty one
            볼륨 %@{은} 이 노드에 남고, 이동한 태스크는 빈 볼륨으로 시작합니다
        Old tasks stop first: drain does not wait for their replacements.
            드레인은 대체 태스크를 기다리지 않고 기존 태스크를 먼저 중지합니다.
        It stays a %@ and keeps its vote: drain does not touch the quorum.
            %@ 역할과 투표권은 그대로이며 드레인은 쿼럼에 영향을 주지 않습니다.
        %@: no other node takes tasks, %@ will wait
            %@: 태스크를 받을 다른 노드가 없어 %@{이} 대기합니다
        its limit per node is reached
            노드당 한도 도달
        no other node meets %@
            %@{을} 만족하는 다른 노드 없음
        %@: %@ cannot move, %@
            %@: %@ 이동 불가, %@
        %@: %@ to stop there
            %@: %@ 중지 중
        the other nodes have too little CPU or memory left
            다른 노드에 남은 CPU나 메모리 부족
        port %@ is taken on the other nodes
            다른 노드에서 포트 %@ 사용 중
        """#
}
