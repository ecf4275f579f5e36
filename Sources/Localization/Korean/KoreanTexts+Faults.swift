extension KoreanTexts {
    static let faults = #"""
        Managers: terms, logs, reachability
            매니저: 텀, 로그, 연결 상태
        Zones and the links between them
            존과 존 사이의 링크
        Trouble: kill, start, isolate, partition, latency, loss (simulated clusters)
            장애: 전원, 격리, 분할, 지연, 손실 (시뮬레이션 클러스터)
        Mend all links (simulated clusters)
            모든 링크 복구 (시뮬레이션 클러스터)
        no link is in trouble
            장애가 있는 링크가 없습니다
        Power off %@
            %@ 전원 끄기
        Power on %@
            %@ 전원 켜기
        Isolate %@
            %@ 격리
        Cut %@ off %@
            %@{과} %@ 연결 끊기
        Trouble between %@ and %@
            %@{과} %@ 사이의 장애
        Reconnect %@
            %@ 다시 연결
        Mend the links between %@ and %@
            %@{과} %@ 사이의 링크 복구
        Heal all links
            모든 링크 복구
        Power off
            전원 끄기
        Power on
            전원 켜기
        Isolate
            격리
        Cut
            끊기
        Trouble
            장애
        Mend
            복구
        Heal
            모두 복구
        The machine loses its power: engine and containers are gone at once.
            머신 전원이 꺼져 엔진과 컨테이너가 즉시 사라집니다.
        The machines lose their power: engine and containers are gone at once.
            머신들의 전원이 꺼져 엔진과 컨테이너가 즉시 사라집니다.
        %@ runs there.
            그곳에서 %@{이} 실행 중입니다.
        %@ run there.
            그곳에서 %@{이} 실행 중입니다.
        The machine starts with an engine and no containers.
            머신이 켜지고, 엔진이 컨테이너 없이 시작됩니다.
        The machines start with an engine and no containers.
            머신들이 켜지고, 엔진이 컨테이너 없이 시작됩니다.
        It is cut off from all other machines; containers there run on.
            다른 모든 머신과 끊어지지만 컨테이너는 계속 실행됩니다.
        They are cut off from all other machines; containers there run on.
            다른 모든 머신과 끊어지지만 컨테이너는 계속 실행됩니다.
        What was done to these links is taken back.
            이 링크의 장애를 해제합니다.
        %@: %@, no longer
            %@: %@ 해제
        reconnected: %@
            다시 연결: %@
        Nothing passes between the two sides any more.
            양쪽 사이의 통신이 모두 끊깁니다.
        , up to %@ more
            (최대 %@ 추가)
        Each message takes %@ one way%@: %@ there and back.
            메시지의 편도 지연은 %@%@, 왕복은 %@입니다.
        Managers wait 2 s for each other, agents 5 s for a manager.
            매니저끼리는 2초, 에이전트는 매니저를 5초까지 기다립니다.
        %@ of the packets are lost and sent again: calls are late.
            패킷 %@ 유실로 재전송이 생겨 호출이 늦어집니다.
        From one half on, calls no longer get through.
            절반 이상 유실되면 호출이 통하지 않습니다.
        quorum stays:
            쿼럼 유지:
        quorum now:
            현재 쿼럼:
        quorum then:
            이후 쿼럼:
        the quorum is lost: %@ of %@ managers are needed, %@ is left
            쿼럼을 잃습니다. 매니저 %2$@개 중 %1$@개가 필요한데 %3$@개만 남습니다
        the quorum is lost: %@ of %@ managers are needed, %@ are left
            쿼럼을 잃습니다. 매니저 %2$@개 중 %1$@개가 필요한데 %3$@개만 남습니다
        Until it is back nothing can be changed and no task is replaced.
            복구될 때까지 변경할 수 없고 태스크도 교체되지 않습니다.
        What runs goes on running, and published ports go on answering.
            실행 중인 태스크와 공개된 포트는 계속 동작합니다.
        %@ gives up leading within about 20 s.
            %@{은} 약 20초 안에 리더에서 물러납니다.
        there is still no quorum: %@ managers must find each other
            아직 쿼럼이 없습니다. 매니저 %@개가 서로 연결되어야 합니다
        %@ of %@ remain
            %2$@개 중 %1$@개 남음
        The quorum is back: a leader is elected in 10-20 s.
            쿼럼이 복구됩니다. 10~20초 안에 리더가 선출됩니다.
        %@ leads; %@, a new leader in 10-20 s
            리더 %@{이} 빠집니다(%@). 10~20초 안에 새 리더가 선출됩니다
        Changes wait until then.
            그때까지 변경은 대기합니다.
        %@ may take itself for the leader a while longer, but can commit nothing.
            %@{은} 한동안 자신을 리더로 여길 수 있지만 아무것도 커밋하지 못합니다.
        The managers see it down after about 15 s and replace the tasks then.
            매니저가 약 15초 뒤 down으로 판단하고 태스크를 교체합니다.
        The managers see them down after about 15 s and replace the tasks then.
            매니저가 약 15초 뒤 모두 down으로 판단하고 태스크를 교체합니다.
        %@ is seen down after about 15 s
            %@{은} 약 15초 뒤 down이 됩니다
        %@ are seen down after about 15 s
            %@{은} 약 15초 뒤 모두 down이 됩니다
        %@ there run on, and are started anew where they may.
            그곳의 %@{은} 계속 실행되고, 가능하면 다른 노드에서도 시작됩니다.
        Back within seconds: %@.
            몇 초 안에 복귀: %@.
        What was replaced meanwhile is one too many then, and is stopped.
            그사이 대체 태스크가 생겨 남는 태스크는 중지됩니다.
        No docker command does that: it is the plug.
            해당하는 docker 명령은 없습니다. 전원 플러그를 뽑는 것과 같습니다.
        trouble for simulated machines and links; fault alone says how
            시뮬레이션 머신과 링크의 장애, fault만 입력하면 사용법
        mend all links, one node's, or those between two ends
            모든 링크, 한 노드의 링크, 또는 양쪽 사이의 링크 복구
        cut
            끊김
        fault knows %@, and NODE on|off; not %@
            fault에는 %@, NODE on|off를 쓸 수 있습니다. %@{은} 없습니다
        heal %@ what? say heal %@ B, or heal alone
            heal %@ 다음이 빠졌습니다: heal %@ B 또는 heal
        %@ is not isolated; heal alone mends all links
            %@{은} 격리되지 않았습니다. heal만 입력하면 모든 링크를 복구합니다
        nothing was done to the link between %@ and %@; zones lists what was
            %@{과} %@ 사이 링크에는 장애가 없습니다. 장애 목록은 zones로 봅니다
        which node? fault %@ NODE[,NODE …]
            노드를 입력하세요: fault %@ NODE[,NODE …]
        two sides are needed: %@
            양쪽을 모두 입력하세요: %@
        a side of several is written with commas: node1,node2
            한쪽이 여럿이면 쉼표로 구분합니다: node1,node2
        %@ is on both sides of %@ and
            %@{이} 양쪽에 모두 있습니다: %@,
        neither a node nor a zone is called %@; zones are %@
            %@{이라}는 노드나 존이 없습니다. 존 목록: %@
        %@ is no time of a link: write 400ms or 1.5s
            %@{은} 링크 지연 시간이 아닙니다. 400ms나 1.5s처럼 입력하세요
        %@ is no share: it must be from 0% to 100%
            %@{은} 비율이 아닙니다. 0%에서 100%까지 입력하세요
        This cluster does not tell where its machines stand.
            이 클러스터는 머신의 위치를 알려 주지 않습니다.
        Zones (%@)
            존 (%@)
        (none)
            (없음)
        Links, one way
            링크 (편도)
        … and %@ more zones
            … 외 존 %@개
        ✗ cut
            ✗ 끊김
        Troubles (%@)
            장애 (%@)
        isolated: cut off from all others
            격리: 다른 모든 머신과 끊어짐
        Out of the leader's reach (%@)
            리더와 연결되지 않는 곳 (%@)
        , %@ lost
            , 손실 %@
        , %@ twice
            , 중복 %@
        Out of the leader's reach: %@
            리더와 통신이 끊긴 노드: %@
        %@ not as they should be
            정상이 아닙니다: %@
        All machines reach each other
            모든 머신이 서로 통신합니다
        what helps: h mends all links
            해결: h로 모든 링크 복구
        """#
}
