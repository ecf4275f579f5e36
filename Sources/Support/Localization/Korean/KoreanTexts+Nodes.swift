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
        The node is down, so it becomes a manager only when it returns.
            노드가 다운되어 있어 복귀한 뒤에야 매니저가 됩니다.
        The node becomes a worker. Its tasks keep running.
            워커가 되며 태스크는 그대로입니다.
        Remove node %@
            노드 %@ 제거
        demote the node first: a manager cannot be removed, even with --force
            매니저이므로 먼저 강등하세요(엔진은 --force로도 거부합니다)
        this force-removes a ready node; drain it and make it leave the swarm first
            노드가 ready라서 강제로 제거합니다. 먼저 드레인하고 스웜에서 이탈시키세요
        this node has the data of %@
            이 노드에 %@의 데이터가 있습니다
        you lose access to %@ on this node
            이 노드의 %@에 더는 접근할 수 없습니다
        Add a %@
            %@ 참가
        Join
            참가
        hostname (default: %@)
            호스트 이름 (비우면 %@)
        node %@ already exists
            노드 %@{이} 이미 있습니다
        A simulated machine with 4 cores and 8 GiB joins as a %@.
            4코어 8GiB 시뮬레이션 컴퓨터가 %@{으로} 참가합니다.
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
            새 시뮬레이션 컴퓨터 참가
        usage: join worker|manager [NAME [ZONE]]
            사용법: join worker|manager [NAME [ZONE]]
        Engine labels
            엔진 레이블
        If demoted
            강등할 경우
        cpu %@, memory %@
            cpu %@, 메모리 %@
        job tasks are not replaced: %@
            작업(job)의 태스크는 교체되지 않습니다: %@
        A drain stops tasks without waiting for their replacements to start.
            드레인은 대체 태스크를 기다리지 않고 기존 태스크를 먼저 중지합니다.
        %@: waiting for %@ to stop
            %@: %@ 중지 중
        The node keeps its %@ role and its vote.
            %@ 역할과 투표권은 그대로입니다.
        Replacements start first, %@ at a time per service, except for services that write data.
            데이터를 쓰는 서비스를 제외하고 대체 태스크를 서비스마다 %@개씩 먼저 시작합니다.
        Services with data stop, and start again when the node is back.
            데이터가 있는 서비스는 중지되었다가 노드가 돌아오면 다시 시작됩니다.
        %@ is down while skep copies its data to another node.
            데이터를 다른 노드로 복사하는 동안 %@{이} 중단됩니다.
        %@ will be down until its replacement starts.
            대체 태스크가 시작될 때까지 %@{이} 중단됩니다.
        drained (still runs %@)
            드레인됨(%@ 실행 중)
        Demote first
            먼저 강등
        You can remove the node once it is a worker.
            노드가 워커가 되면 제거할 수 있습니다.
        %@ gets no new tasks, because its availability is %@
            %@: 가용성이 %@ 상태여서 새 태스크를 받지 않습니다
        %@ is ready and runs %@. Swarm does not move running tasks to a node that joins or returns
            %@: ready 상태이며 %@ 실행 중입니다. 스웜은 새로 합류하거나 돌아온 노드로 실행 중인 태스크를 옮기지 않습니다
        move %@ to it
            이 노드로 %@ 이동
        %@ is ready and runs no tasks. A rebalance would move none to it; skep why SERVICE shows which nodes a service can use
            %@: ready 상태이며 실행 중인 태스크가 없습니다. 리밸런스로 옮길 태스크도 없습니다. 서비스가 사용할 수 있는 노드는 skep why SERVICE로 확인하세요
        %@ is ready and runs %@
            %@: ready 상태이며 %@ 실행 중입니다
        skep gets no answer from %@ either (%@)
            skep도 %@의 응답을 받지 못합니다 (%@)
        SSH answers on %@, but skep cannot reach Docker through it (%@)
            %@: SSH는 응답하지만 skep이 도커에 접근할 수 없습니다 (%@)
        SSH answers on %@, but Docker does not
            %@: SSH는 응답하지만 도커는 응답하지 않습니다
        start Docker on %@
            %@에서 도커를 시작하세요
        Docker runs on %@, but the swarm is locked there
            %@: 도커는 실행 중이지만 스웜이 잠겨 있습니다
        unlock it on %@
            %@에서 잠금을 해제하세요
        to join it again, run the command that this prints on %@
            다시 합류시키려면 이 명령이 출력하는 명령을 %@에서 실행하세요
        Docker runs on %@, but is no longer in a swarm
            %@: 도커는 실행 중이지만 더 이상 스웜에 속해 있지 않습니다
        Docker runs on %@, but has joined a swarm as another node
            %@: 도커는 실행 중이지만 다른 노드로 스웜에 합류했습니다
        Docker runs on %@, and reports an error of its swarm: %@
            %@: 도커가 실행 중이며 스웜 오류를 보고합니다: %@
        Docker runs on %@ and is in the swarm, but the managers do not hear from it
            %@: 도커가 실행 중이고 스웜에 속해 있지만 매니저가 하트비트를 받지 못합니다
        """#
}
