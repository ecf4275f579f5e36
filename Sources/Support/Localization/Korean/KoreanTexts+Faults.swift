extension KoreanTexts {
    static let errors = #"""
        Managers: terms, logs, reachability
            매니저: 텀, 로그, 연결 상태
        Zones and the links between them
            존과 존 사이의 링크
        Inject a fault: kill, start, isolate, partition, latency, loss (simulated clusters)
            장애: 전원, 격리, 분할, 지연, 손실 (시뮬레이션 클러스터)
        Restore all links (simulated clusters)
            모든 링크 복구 (시뮬레이션 클러스터)
        no link has a fault
            장애가 있는 링크가 없습니다
        Power off %@
            %@ 전원 끄기
        Power on %@
            %@ 전원 켜기
        Isolate %@
            %@ 격리
        Partition %@ from %@
            %@{과} %@ 연결 끊기
        Degrade the links between %@ and %@
            %@{과} %@ 사이의 장애
        Reconnect %@
            %@ 다시 연결
        Restore the links between %@ and %@
            %@{과} %@ 사이의 링크 복구
        Restore all links
            모든 링크 복구
        Power off
            전원 끄기
        Power on
            전원 켜기
        Isolate
            격리
        Partition
            끊기
        Degrade
            장애
        Restore
            복구
        The machine loses power. Its engine and containers stop immediately.
            컴퓨터 전원이 꺼져 엔진과 컨테이너가 즉시 사라집니다.
        The machines lose power. Their engines and containers stop immediately.
            컴퓨터들의 전원이 꺼져 엔진과 컨테이너가 즉시 사라집니다.
        %@ is running there.
            그곳에서 %@{이} 실행 중입니다.
        %@ are running there.
            그곳에서 %@{이} 실행 중입니다.
        The machine boots and starts its engine, with no containers running.
            컴퓨터가 켜지고, 엔진이 컨테이너 없이 시작됩니다.
        The machines boot and start their engines, with no containers running.
            컴퓨터들이 켜지고, 엔진이 컨테이너 없이 시작됩니다.
        The machine is disconnected from all others. Its containers keep running.
            다른 모든 컴퓨터와 끊어지지만 컨테이너는 계속 실행됩니다.
        The machines are disconnected from all others. Their containers keep running.
            다른 모든 컴퓨터와 끊어지지만 컨테이너는 계속 실행됩니다.
        The faults on these links are removed.
            이 링크의 장애를 해제합니다.
        %@: restored (was %@)
            %@: %@ 해제
        reconnected: %@
            다시 연결: %@
        All traffic between the two sides is blocked.
            양쪽 사이의 통신이 모두 끊깁니다.
        plus up to %@ of jitter
            (최대 %@ 추가)
        Latency is %@ one way%@ (%@ round trip).
            메시지의 편도 지연은 %@%@, 왕복은 %@입니다.
        Calls time out after 2s between managers, and after 5s from agents.
            매니저끼리는 2초, 에이전트는 매니저를 5초까지 기다립니다.
        %@ of packets are lost and retransmitted, which delays calls.
            패킷 %@ 유실로 재전송이 생겨 호출이 늦어집니다.
        At 50% loss or more, calls fail.
            절반 이상 유실되면 호출이 통하지 않습니다.
        still no quorum: %@ managers must be able to reach each other
            아직 쿼럼이 없습니다. 매니저 %@개가 서로 연결되어야 합니다
        There is no docker equivalent. This is like pulling the power cable.
            해당하는 docker 명령은 없습니다. 전원 플러그를 뽑는 것과 같습니다.
        inject a simulated machine or link fault; run fault alone for usage
            시뮬레이션 컴퓨터와 링크의 장애, fault만 입력하면 사용법
        restore all links, an isolated node, or the links between A and B
            모든 링크, 한 노드의 링크, 또는 양쪽 사이의 링크 복구
        cut
            끊김
        unknown fault %@; the choices are %@, or NODE on|off
            fault에는 %2$@, NODE on|off를 쓸 수 있습니다. %1$@{은} 없습니다
        %@ includes a zone, so name the other side: heal %@ B, or heal for all links
            heal %@ 다음이 빠졌습니다: heal %@ B 또는 heal
        %@ is not isolated; run heal without arguments to restore all links
            %@{은} 격리되지 않았습니다. heal만 입력하면 모든 링크를 복구합니다
        the link between %@ and %@ has no fault; see :zones for the active faults
            %@{과} %@ 사이 링크에는 장애가 없습니다. 장애 목록은 zones로 봅니다
        missing node; usage: fault %@ NODE[,NODE …]
            노드를 입력하세요: fault %@ NODE[,NODE …]
        two sides are required, for example: %@
            양쪽을 모두 입력하세요: %@
        separate the nodes on one side with commas: node1,node2
            한쪽이 여럿이면 쉼표로 구분합니다: node1,node2
        %@ is on both sides of %@ and
            %@{이} 양쪽에 모두 있습니다: %@,
        no such node or zone: %@; the zones are %@
            %@{이라}는 노드나 존이 없습니다. 존 목록: %@
        invalid duration %@; use up to 10m, such as 400ms or 1.5s
            잘못된 시간 %@: 400ms나 1.5s처럼 10m 이하로 입력하세요
        invalid loss rate %@; use 0% to 100%
            %@{은} 비율이 아닙니다. 0%에서 100%까지 입력하세요
        This cluster does not report zones.
            이 클러스터는 컴퓨터의 위치를 알려 주지 않습니다.
        Zones (%@)
            존 (%@)
        (none)
            (없음)
        Link latency (one way)
            링크 (편도)
        … and %@ more zones
            … 외 존 %@개
        ✗ cut
            ✗ 끊김
        Faults (%@)
            장애 (%@)
        isolated from all other nodes
            격리: 다른 모든 컴퓨터와 끊어짐
        Unreachable from the leader (%@)
            리더와 연결되지 않는 곳 (%@)
        , %@ lost
            , 손실 %@
        , %@ duplicated
            , 중복 %@
        Unreachable from the leader: %@
            리더와 통신이 끊긴 노드: %@
        Faults on %@
            정상이 아닙니다: %@
        All machines can reach each other
            모든 컴퓨터가 서로 통신합니다
        Fix: press h to restore all links
            해결: h로 모든 링크 복구
        Containers keep running on both sides, even if Swarm replaces them.
            스웜이 교체하더라도 양쪽의 컨테이너는 계속 실행됩니다.
        Old tasks that were already replaced are then stopped.
            그사이 대체 태스크가 생겨 남는 태스크는 중지됩니다.
        Break the overlay networks of %@
            %@의 오버레이 네트워크 장애
        Nodes stay ready and tasks keep running. :netcheck --probe finds the cause.
            노드는 준비 상태이고 태스크도 계속 실행됩니다. :netcheck --probe로 원인을 찾을 수 있습니다.
        %@ and all other nodes
            %@{과} 다른 모든 노드
        Port 7946 is blocked between %@.
            %@ 사이에 7946 포트가 막힙니다.
        UDP 4789 is blocked between %@.
            %@ 사이에 UDP 4789가 막힙니다.
        The MTU is %@ between %@.
            %2$@ 사이의 MTU가 %1$@입니다.
        Checksum offload corrupts TCP packets between %@.
            %@ 사이에서 체크섬 오프로드가 TCP 패킷을 손상합니다.
        A stale forwarding entry hides one task between %@.
            %@ 사이에서 오래된 포워딩 항목 때문에 태스크 하나에 연결되지 않습니다.
        %@ runs no task on an overlay network
            %@에는 오버레이 네트워크를 쓰는 태스크가 없습니다
        Make %@ reject tasks
            %@{이} 태스크를 거부하게 만들기
        Running tasks are not affected. :heal removes the fault.
            실행 중인 태스크에는 영향이 없습니다. :heal로 장애를 제거합니다.
        The faults of these nodes are removed.
            이 노드의 장애가 제거됩니다.
        %@ rejects new tasks: %@
            %@{이} 새 태스크를 거부합니다: %@
        %@ rejects new tasks of %@: %@
            %@{이} %@의 새 태스크를 거부합니다: %@
        unknown task error %@; press Tab for the names, such as disk-full
            알 수 없는 태스크 오류 %@입니다. Tab을 눌러 disk-full 같은 이름을 확인하세요
        """#
}
