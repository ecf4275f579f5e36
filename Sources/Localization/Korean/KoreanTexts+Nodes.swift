extension KoreanTexts {
    static let nodes = #"""
        Tasks of the node
            노드의 태스크
        Drain: move tasks to other nodes
            드레인: 태스크를 다른 노드로 이동
        Pause (cordon): no new tasks
            일시 중지(cordon): 새 태스크를 받지 않음
        Activate (uncordon): accept new tasks
            활성화(uncordon): 태스크를 다시 받음
        Promote or demote, with a quorum preview
            승격 또는 강등, 전후 쿼럼 표시
        Remove from the swarm
            스웜에서 제거
        the node's availability is already %@
            가용성이 이미 %@입니다
        Merged logs of all tasks on the node
            노드의 모든 태스크 로그, 시간순
        Activate
            활성화
        Pause
            일시 중지
        Drain
            드레인
        %@ node %@
            노드 %2$@ %1$@
        The node can receive new tasks again.
            새 태스크가 다시 배치될 수 있습니다.
        Existing tasks do not move back. Use rebalance to spread them evenly.
            저절로 되돌아오지 않습니다. rebalance가 최소한의 태스크만 옮겨 노드를 고르게 합니다.
        Running tasks stay, but the node receives no new tasks (cordon).
            실행 중인 태스크는 그대로 두고 새 태스크는 받지 않습니다(cordon).
        skep's safe drain starts each replacement before it stops the old task.
            안전 드레인은 skep의 기능으로, 대체 태스크가 실행된 뒤 기존 태스크를 중지합니다.
        Promote node %@
            노드 %@ 승격
        Demote node %@
            노드 %@ 강등
        Promote
            승격
        Demote
            강등
        the node is already a %@
            이미 %@입니다
        The node becomes a voting manager. Its tasks keep running.
            매니저 합의에 참여하며 태스크는 그대로입니다.
        The node becomes a worker. Its tasks keep running.
            워커가 되며 태스크는 그대로입니다.
        Remove node %@
            노드 %@ 제거
        demote the node first: a manager cannot be removed, even with --force
            매니저이므로 먼저 강등하세요(엔진은 --force로도 거부합니다)
        %@ on this node becomes orphaned and is replaced elsewhere.
            이 노드의 %@{은} orphaned가 되고 다른 노드에서 교체됩니다.
        %@ on this node become orphaned and are replaced elsewhere.
            이 노드의 %@{은} orphaned가 되고 다른 노드에서 교체됩니다.
        this force-removes a ready node; drain it and make it leave the swarm first
            노드가 ready라서 강제로 제거합니다. 먼저 드레인하고 스웜에서 이탈시키세요
        you lose access to %@ on this node
            이 노드의 %@에 더는 접근할 수 없습니다
        the node no longer meets the constraints of %@: their tasks here stop immediately
            %@의 제약 조건에 더는 맞지 않아 태스크가 즉시 이동합니다
        Add a %@
            %@ 참가
        Join
            참가
        hostname (default: %@)
            호스트 이름 (비우면 %@)
        node %@ already exists
            노드 %@{이} 이미 있습니다
        A simulated machine with 4 cores and 8 GiB joins as a %@.
            4코어 8GiB 시뮬레이션 머신이 %@{으로} 참가합니다.
        The node is in zone %@.
            존 %@에 배치됩니다.
        The node is the first in zone %@.
            존 %@의 첫 노드로 배치됩니다.
        move a node's tasks to other nodes
            태스크를 다른 노드로 이동
        stop scheduling new tasks on a node (cordon)
            새 태스크를 받지 않음 (cordon)
        resume scheduling tasks on a node
            태스크를 다시 받음
        promote a node to manager
            매니저로 승격
        demote a node to worker
            워커로 강등
        add a simulated node to the swarm
            새 시뮬레이션 머신 참가
        usage: join worker|manager [NAME [ZONE]]
            사용법: join worker|manager [NAME [ZONE]]
        Engine labels
            엔진 레이블
        If demoted
            강등할 경우
        cpu %@, memory %@
            cpu %@, 메모리 %@
        No tasks run on this node.
            이 노드에 실행 중인 태스크가 없어 이동할 것이 없습니다.
        %@ moves: %@
            %@{이} 이동합니다: %@
        %@ move: %@
            %@{이} 이동합니다: %@
        single-replica services will be down until replaced: %@
            레플리카가 하나뿐이라 중단됩니다: %@
        Global tasks stop here and are not replaced: %@
            global 태스크는 중지되고 교체되지 않습니다: %@
        job tasks do not move and stay on the node until they finish: %@
            작업(job)의 태스크는 이동하지 않으며, 끝나야 노드가 비워집니다: %@
        not replaced because the restart condition is none: %@
            재시작 조건이 none이라 교체되지 않습니다: %@
        probably not replaced because no restart attempts are left: %@
            재시작 횟수를 다 써서 교체되지 않을 수 있습니다: %@
        job tasks are not replaced: %@
            작업(job)의 태스크는 교체되지 않습니다: %@
        global job tasks here are stopped, even if unfinished, when the job finishes on another node: %@
            다른 노드에서 끝나면 여기서는 완료 전이라도 중지됩니다: %@
        volume %@ stays behind: moved tasks start with an empty one
            볼륨 %@{은} 이 노드에 남고, 이동한 태스크는 빈 볼륨으로 시작합니다
        A drain stops tasks without waiting for their replacements to start.
            드레인은 대체 태스크를 기다리지 않고 기존 태스크를 먼저 중지합니다.
        The node keeps its %@ role and its vote. The quorum is unaffected.
            %@ 역할과 투표권은 그대로이며 드레인은 쿼럼에 영향을 주지 않습니다.
        %@: %@ will stay pending because no other node is available
            %@: 태스크를 받을 다른 노드가 없어 %@{이} 대기합니다
        the other nodes have reached max replicas per node
            노드당 한도 도달
        no other node satisfies %@
            %@{을} 만족하는 다른 노드 없음
        %@: %@ cannot move because %@
            %@: %@ 이동 불가, %@
        %@: waiting for %@ to stop
            %@: %@ 중지 중
        the other nodes have insufficient CPU or memory
            다른 노드에 남은 CPU나 메모리 부족
        port %@ is in use on the other nodes
            다른 노드에서 포트 %@ 사용 중
        """#
}
